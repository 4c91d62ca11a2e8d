import java.util.Arrays;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/** A workload for `halab run --drill`, with Apache's client and no retries of its own. */
public class Workload {
  public static void main(String[] args) throws Exception {
    Configuration conf = new Configuration();
    conf.addResource(new Path(System.getenv("HADOOP_CONF_DIR"), "core-site.xml"));
    conf.addResource(new Path(System.getenv("HADOOP_CONF_DIR"), "hdfs-site.xml"));
    FileSystem fs = FileSystem.get(conf);
    byte[] data = "halab".repeat(20_000).getBytes();
    for (int round = 0; round < 5; round++) {
      Path dir = new Path("/work/" + System.getenv("HALAB_RUN") + "-" + round);
      check(fs.mkdirs(dir), "mkdirs");
      try (var out = fs.create(new Path(dir, "a"), false)) {
        out.write(data);
      }
      check(fs.rename(new Path(dir, "a"), new Path(dir, "b")), "rename");
      try (var in = fs.open(new Path(dir, "b"))) {
        check(Arrays.equals(in.readAllBytes(), data), "read");
      }
      check(fs.delete(dir, true), "delete");
    }
  }

  static void check(boolean ok, String operation) {
    if (!ok) throw new AssertionError(operation + " failed");
  }
}
