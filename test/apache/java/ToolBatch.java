import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.hdfs.HdfsConfiguration;
import org.apache.hadoop.security.UserGroupInformation;
import org.apache.hadoop.util.Tool;
import org.apache.hadoop.util.ToolRunner;

/**
 * Runs a line of standard input as a command line of one of Hadoop's tools, and then waits for the next. A line is `input<TAB>class<TAB>word...`,
 * all in base64; the answer is `exit code<TAB>stdout<TAB>stderr`, the latter two in base64. `ToolBatch fresh`: each begins without the connections
 * of the one before, as in a JVM of its own.
 */
public class ToolBatch {
  public static void main(String[] args) throws Exception {
    PrintStream answers = System.out;
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String[] parts = line.split("\t", -1);
      String[] words = new String[parts.length - 1];
      for (int i = 0; i < words.length; i++) words[i] = new String(Base64.getDecoder().decode(parts[i + 1]), StandardCharsets.UTF_8);
      System.setIn(new ByteArrayInputStream(Base64.getDecoder().decode(parts[0])));
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      ByteArrayOutputStream err = new ByteArrayOutputStream();
      System.setOut(new PrintStream(out, true));
      System.setErr(new PrintStream(err, true));
      int code;
      try {
        Class<?> tool = Class.forName(words[0]);
        words = Arrays.copyOfRange(words, 1, words.length);
        if (Tool.class.isAssignableFrom(tool)) code = ToolRunner.run(make(tool), words);
        else code = (Integer) tool.getMethod("run", String[].class).invoke(null, (Object) words);
      } catch (Throwable t) {
        System.err.println("Exception in thread \"main\" " + (t instanceof InvocationTargetException ? t.getCause() : t));
        code = 1;
      }
      if (args.length > 0) {
        FileSystem.closeAll();
        // haadmin never closes its proxies. Their connections are pooled by login, so the next command gets a new one.
        UserGroupInformation.setLoginUser(null);
      }
      answers.println(code + "\t" + Base64.getEncoder().encodeToString(out.toByteArray()) + "\t" + Base64.getEncoder().encodeToString(err.toByteArray()));
    }
    System.exit(0);
  }

  /** Some take their configuration when they are made. */
  private static Tool make(Class<?> tool) throws Exception {
    try {
      return (Tool) tool.getDeclaredConstructor().newInstance();
    } catch (NoSuchMethodException e) {
      Constructor<?> constructor = tool.getDeclaredConstructor(Configuration.class);
      constructor.setAccessible(true);
      return (Tool) constructor.newInstance(new HdfsConfiguration());
    }
  }
}
