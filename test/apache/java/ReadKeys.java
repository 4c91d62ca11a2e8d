import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.ha.BadFencingConfigurationException;
import org.apache.hadoop.ha.FailoverController;
import org.apache.hadoop.ha.HAServiceTarget;
import org.apache.hadoop.ha.HealthMonitor;
import org.apache.hadoop.ha.ZKFailoverController;
import org.apache.hadoop.hdfs.DFSUtil;
import org.apache.hadoop.hdfs.DFSUtilClient;
import org.apache.hadoop.hdfs.HAUtil;
import org.apache.hadoop.hdfs.HdfsConfiguration;
import org.apache.hadoop.hdfs.client.impl.DfsClientConf;
import org.apache.hadoop.hdfs.protocol.ClientProtocol;
import org.apache.hadoop.hdfs.server.namenode.CheckpointConf;
import org.apache.hadoop.hdfs.server.namenode.FSNamesystem;
import org.apache.hadoop.hdfs.server.namenode.NameNode;
import org.apache.hadoop.hdfs.server.namenode.ha.AbstractNNFailoverProxyProvider;
import org.apache.hadoop.hdfs.server.namenode.ha.ClientHAProxyFactory;
import org.apache.hadoop.hdfs.server.namenode.ha.ObserverReadProxyProvider;
import org.apache.hadoop.hdfs.tools.DFSZKFailoverController;
import org.apache.hadoop.hdfs.tools.NNHAServiceTarget;

/**
 * Prints one line of JSON for each file: what Hadoop's own classes make of it, for the NameNode nn1 of the nameservice
 * ns. It only constructs them, and opens no socket.
 */
public class ReadKeys {
  public static void main(String[] files) throws Exception {
    for (String file : files) {
      Configuration conf = new HdfsConfiguration();
      conf.addResource(new Path(file));
      conf.set("dfs.ha.namenode.id", "nn1");
      Map<String, Object> read = new LinkedHashMap<>();
      read.put("zkfc", attempt(() -> zkfc(new Configuration(conf))));
      read.put("haadmin", attempt(() -> target(new NNHAServiceTarget(conf, "ns", "nn2"))));
      read.put("namenode", attempt(() -> nameNode(new Configuration(conf))));
      read.put("datanode", attempt(() -> DFSUtil.getNNServiceRpcAddressesForCluster(conf).get("ns").values().stream()
          .map(InetSocketAddress::getPort).toList()));
      read.put("client", attempt(() -> client(conf)));
      System.out.println(new ObjectMapper().writeValueAsString(read));
    }
  }

  static Object attempt(Callable<Object> read) {
    try {
      return read.call();
    } catch (Exception e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      return cause instanceof IllegalArgumentException || e instanceof IllegalArgumentException ? "refused" : e.toString();
    }
  }

  static Object zkfc(Configuration given) throws Exception {
    DFSZKFailoverController zkfc = DFSZKFailoverController.create(given);
    Configuration conf = (Configuration) field(ZKFailoverController.class, zkfc, "conf");
    HAServiceTarget local = zkfc.getLocalTarget();
    List<Object> targets = new ArrayList<>(List.of(target(local)));
    for (HAServiceTarget other : zkfc.getAllOtherNodes()) targets.add(target(other));
    Constructor<HealthMonitor> make = HealthMonitor.class.getDeclaredConstructor(Configuration.class, HAServiceTarget.class);
    make.setAccessible(true);
    HealthMonitor monitor = make.newInstance(conf, local);
    Method parentZnode = ZKFailoverController.class.getDeclaredMethod("getParentZnode");
    parentZnode.setAccessible(true);
    return Map.of(
        "targets", targets,
        "parentZnode", parentZnode.invoke(zkfc),
        // ZKFailoverController makes this call only when it connects to ZooKeeper.
        "sessionTimeoutMs", conf.getInt("ha.zookeeper.session-timeout.ms", 0),
        "checkIntervalMs", field(HealthMonitor.class, monitor, "checkIntervalMillis"),
        "healthTimeoutMs", field(HealthMonitor.class, monitor, "rpcTimeout"),
        "gracefulTimeoutMs", field(FailoverController.class, new FailoverController(conf, null), "gracefulFenceTimeout"));
  }

  static Object target(HAServiceTarget target) throws Exception {
    return Map.of(
        "port", target.getAddress().getPort(),
        "healthPort", target.getHealthMonitorAddress() == null ? 0 : target.getHealthMonitorAddress().getPort(),
        "zkfcPort", target.isAutoFailoverEnabled() ? target.getZKFCAddress().getPort() : 0,
        "fencing", fencing(target));
  }

  static Object fencing(HAServiceTarget target) throws Exception {
    try {
      target.checkFencingConfigured();
    } catch (BadFencingConfigurationException e) {
      return "refused";
    }
    List<Object> arguments = new ArrayList<>();
    for (Object method : (List<?>) field(target.getFencer().getClass(), target.getFencer(), "methods"))
      arguments.add(field(method.getClass(), method, "arg"));
    return arguments;
  }

  static Object nameNode(Configuration conf) {
    HAUtil.isHAEnabled(conf, "ns");
    NameNode.initializeGenericKeys(conf, "ns", "nn1");
    CheckpointConf checkpoints = new CheckpointConf(conf);
    InetSocketAddress service = NameNode.getServiceAddress(conf, false);
    return Map.of(
        "directories", FSNamesystem.getNamespaceDirs(conf).stream().map(URI::getPath).toList(),
        "servicePort", service == null ? 0 : service.getPort(),
        "isAutomatic", conf.getBoolean("dfs.ha.automatic-failover.enabled", false),
        "checkpointPeriodMs", 1000 * checkpoints.getPeriod(),
        "checkpointTxns", checkpoints.getTxnCount());
  }

  static Object client(Configuration conf) throws Exception {
    URI uri = URI.create("hdfs://ns");
    Object provider = new ObserverReadProxyProvider<>(conf, uri, ClientProtocol.class, new ClientHAProxyFactory<>());
    DfsClientConf client = new DfsClientConf(conf);
    return Map.of(
        "autoSyncMs", field(ObserverReadProxyProvider.class, provider, "autoMsyncPeriodMs"),
        "probeMs", field(ObserverReadProxyProvider.class, provider, "observerProbeRetryPeriodMs"),
        "nameNodes", DFSUtilClient.getHaNnRpcAddresses(conf).get("ns").keySet(),
        "isShuffled", AbstractNNFailoverProxyProvider.getRandomOrder(conf, uri),
        "maxFailovers", client.getMaxFailoverAttempts(),
        "bytesPerChecksum", client.getDefaultChecksumOpt().getBytesPerChecksum(),
        "blockSize", client.getDefaultBlockSize());
  }

  static Object field(Class<?> owner, Object object, String name) throws Exception {
    Field field = owner.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(object);
  }
}
