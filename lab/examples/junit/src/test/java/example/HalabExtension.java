package example;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives each test a private lab. The lab stops and removes itself when its standard input closes, so nothing is left
 * even if the JVM is killed. Copy this file into your project; it needs JUnit 6, hadoop-common and Jackson 2.
 */
public final class HalabExtension implements BeforeEachCallback, AfterEachCallback {
  private final String[] options;
  private Process process;
  private JsonNode lab;

  /** The options are passed to {@code halab up}, for example a configuration directory. */
  public HalabExtension(String... options) {
    this.options = options.clone();
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
    ProcessBuilder builder = command("up", "--profile", "fast", "--foreground", "--json");
    builder.command().addAll(List.of(options));
    // Inside `halab run` or a lab's shell, these variables would select that lab.
    builder.environment().keySet().removeIf(name -> name.startsWith("HALAB_"));
    process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String line = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8)).readLine();
    lab = new ObjectMapper().readTree(line == null ? "{}" : line);
    if (!lab.path("ready").asBoolean()) {
      throw new IOException("The lab did not start: halab exited with code " + stop() + ". See its error output.");
    }
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
    if (process != null) stop();
  }

  /** A new client configuration for the lab. */
  public Configuration configuration() {
    Configuration conf = new Configuration();
    conf.addResource(new Path(lab.get("confDir").asText(), "core-site.xml"));
    conf.addResource(new Path(lab.get("confDir").asText(), "hdfs-site.xml"));
    // Hadoop caches file systems by URI, and the next lab has the same URI but other addresses.
    conf.setBoolean("fs.hdfs.impl.disable.cache", true);
    return conf;
  }

  /** One of the lab's variables, such as HALAB_NAMENODES, or null. */
  public String env(String name) {
    return lab.get("env").path(name).textValue();
  }

  /** Runs a halab command on the lab, such as {@code run("kill", "active")}, and returns its standard output. */
  public String run(String... arguments) throws IOException, InterruptedException {
    ProcessBuilder builder = command(arguments).redirectError(ProcessBuilder.Redirect.INHERIT);
    lab.get("env").fields().forEachRemaining(each -> builder.environment().put(each.getKey(), each.getValue().asText()));
    Process child = builder.start();
    child.getOutputStream().close();
    String output = new String(child.getInputStream().readAllBytes(), UTF_8);
    if (child.waitFor() != 0) {
      throw new IOException(String.join(" ", builder.command()) + " exited with code " + child.exitValue());
    }
    return output;
  }

  private int stop() throws IOException, InterruptedException {
    process.getOutputStream().close();
    return process.waitFor();
  }

  private static ProcessBuilder command(String... arguments) {
    List<String> words = new ArrayList<>(List.of("halab"));
    words.addAll(List.of(arguments));
    return new ProcessBuilder(words);
  }
}
