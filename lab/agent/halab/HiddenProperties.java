package halab;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * HiddenProperties sets the system properties that may be secrets, such as ZooKeeper's superDigest. They become defaults,
 * which System.getProperty finds and the AdminServer's system_properties command does not list.
 */
final class HiddenProperties {
  /** In the JVM's directory, which is its working directory. */
  private static final Path FILE = Path.of("hidden.properties");

  private HiddenProperties() {}

  static void load() throws IOException {
    if (!Files.exists(FILE)) return;
    Properties hidden = new Properties();
    try (InputStream text = Files.newInputStream(FILE)) {
      hidden.load(text);
    }
    Properties all = new Properties(hidden);
    all.putAll(System.getProperties());
    System.setProperties(all);
  }
}
