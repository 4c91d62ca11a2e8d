import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.MiniDFSCluster;
import org.apache.hadoop.hdfs.qjournal.MiniQJMHACluster;

/** `FirstWrite DIR`: the counterpart of first-write.mjs, with Hadoop's MiniQJMHACluster and three DataNodes. */
public class FirstWrite {
  public static void main(String[] args) throws Exception {
    long begin = System.nanoTime();
    System.setProperty("test.build.data", args[0]);
    MiniQJMHACluster.Builder builder = new MiniQJMHACluster.Builder(new Configuration());
    builder.getDfsBuilder().numDataNodes(3);
    MiniQJMHACluster cluster = builder.build();
    MiniDFSCluster dfs = cluster.getDfsCluster();
    dfs.transitionToActive(0);
    try (FSDataOutputStream out = dfs.getFileSystem(0).create(new Path("/first"))) {
      out.writeBytes("first");
    }
    System.out.println((System.nanoTime() - begin) / 1e6);
    System.in.read();
    begin = System.nanoTime();
    cluster.shutdown();
    System.out.println((System.nanoTime() - begin) / 1e6);
    System.exit(0);
  }
}
