import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.HdfsConfiguration;

/**
 * Writes one small file after another with Hadoop's default retry policy, and prints `acknowledged PATH` or
 * `failed PATH ERROR` for each. For each byte on its standard input, it reads every acknowledged file back between two
 * writes, and prints `lost PATH ERROR` for each bad one, and then `verified COUNT`.
 */
public class ResidentWriter {
  private static final int MAX_WRITES = 20_000;
  private static final int PAUSE_MS = 250;

  public static void main(String[] args) throws Exception {
    FileSystem fs = FileSystem.get(new HdfsConfiguration());
    List<Path> acknowledged = new ArrayList<>();
    for (int number = 0; number < MAX_WRITES; number++) {
      Path path = new Path("/writes/" + number);
      try {
        write(fs, path);
        acknowledged.add(path);
        System.out.println("acknowledged " + path);
      } catch (IOException e) {
        report("failed", path, e);
      }
      while (System.in.available() > 0 && System.in.read() >= 0) verify(fs, acknowledged);
      Thread.sleep(PAUSE_MS);
    }
  }

  private static byte[] contentOf(Path path) {
    return path.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static void write(FileSystem fs, Path path) throws IOException {
    try (OutputStream out = fs.create(path, false)) {
      out.write(contentOf(path));
    }
  }

  private static void verify(FileSystem fs, List<Path> paths) {
    for (Path path : paths) {
      try (InputStream in = fs.open(path)) {
        if (!Arrays.equals(in.readAllBytes(), contentOf(path))) throw new IOException("The content differs.");
      } catch (IOException e) {
        report("lost", path, e);
      }
    }
    System.out.println("verified " + paths.size());
  }

  private static void report(String kind, Path path, IOException error) {
    System.out.println(kind + " " + path + " " + error.toString().split("\n")[0]);
  }
}
