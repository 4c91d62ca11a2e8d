import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;

/** A worker on Curator's recipes: a cache, a latch and a lock. Its orders: zookeeper-clients/workers.ts. */
public class CuratorWorker {
  public static void main(String[] args) throws Exception {
    CuratorFramework client = CuratorFrameworkFactory.builder()
        .connectString(args[0])
        .sessionTimeoutMs(60_000)
        .connectionTimeoutMs(60_000)
        .retryPolicy(new RetryForever(100))
        // It would move to the ports of the members' lines, which speak no TLS.
        .ensembleTracker(false)
        .build();
    client.start();
    LinkedBlockingQueue<String> signals = new LinkedBlockingQueue<>();
    CuratorCache cache = CuratorCache.build(client, "/signal");
    cache.listenable().addListener((type, before, now) -> signals.add(new String(now.getData())));
    cache.start();
    LeaderLatch latch = new LeaderLatch(client, "/latch");
    latch.start();
    InterProcessMutex lock = new InterProcessMutex(client, "/lock");
    BufferedReader orders = new BufferedReader(new InputStreamReader(System.in));
    for (String line = orders.readLine(); line != null; line = orders.readLine()) {
      String what = line.substring(line.indexOf(' ') + 1);
      switch (line.split(" ")[0]) {
        case "own": client.create().withMode(CreateMode.EPHEMERAL).withACL(Ids.CREATOR_ALL_ACL).forPath(what); break;
        case "write": client.create().idempotent().forPath(what); break;
        case "hear": while (!signals.take().equals(what)); break;
        case "count":
          latch.await();
          lock.acquire();
          int count = Integer.parseInt(new String(client.getData().forPath("/count")));
          client.setData().forPath("/count", String.valueOf(count + 1).getBytes());
          lock.release();
          break;
        case "add": client.reconfig().joining(what).forEnsemble(); break;
        case "remove": client.reconfig().leaving(what).forEnsemble();
      }
      System.out.println("done");
    }
  }
}
