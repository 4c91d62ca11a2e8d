package halab;

import java.io.File;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandles;
import java.security.ProtectionDomain;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipFile;

/**
 * Agent keeps a JVM inside its lab. It points the JDK's TCP sockets at LabSockets and, in a ZKFC, Hadoop's fencers at
 * Fencing. If a class cannot be changed, the JVM does not start.
 */
public final class Agent implements ClassFileTransformer {
  private static final List<String> SOCKETS =
      List.of("sun/nio/ch/SocketChannelImpl", "sun/nio/ch/ServerSocketChannelImpl", "sun/nio/ch/NioSocketImpl");
  private static final List<String> FENCERS =
      List.of("org/apache/hadoop/ha/ShellCommandFencer", "org/apache/hadoop/ha/SshFenceByTcpPort",
          "org/apache/hadoop/ha/SshFenceByTcpPort$LogAdapter");

  private final Set<String> changed = new HashSet<>();

  public static void premain(String options, Instrumentation instrumentation) {
    Agent agent = new Agent();
    try {
      defineInJdk(instrumentation, "LabPump", "LabRelay", "LabGate", "LabPeers", "LabSockets");
      instrumentation.addTransformer(agent);
      agent.load(SOCKETS);
      if (Fencing.isConfigured()) agent.load(FENCERS);
      HiddenProperties.load();
    } catch (Exception | LinkageError error) {
      System.err.println("halab: cannot confine this JVM (Java " + Runtime.version() + ") to its lab: " + error);
      System.exit(1);
    }
    // A registered transformer slows down the loading of every class.
    instrumentation.removeTransformer(agent);
  }

  /** Appending to the boot class path instead would disable class data sharing for Hadoop's classes. */
  private static void defineInJdk(Instrumentation instrumentation, String... names) throws Exception {
    Map<String, Set<Module>> opens = Map.of("sun.nio.ch", Set.of(Agent.class.getModule()));
    instrumentation.redefineModule(Object.class.getModule(), Set.of(), Map.of(), opens, Set.of(), Map.of());
    Class<?> neighbor = Class.forName("sun.nio.ch.Net", false, null);
    MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(neighbor, MethodHandles.lookup());
    // The class loader would open every jar of Hadoop before it finds a resource in this one.
    var location = Agent.class.getProtectionDomain().getCodeSource().getLocation();
    try (var jar = new ZipFile(new File(location.toURI()))) {
      for (String name : names)
        try (InputStream bytes = jar.getInputStream(jar.getEntry("sun/nio/ch/" + name + ".class"))) {
          lookup.defineClass(bytes.readAllBytes());
        }
    }
  }

  private void load(List<String> names) throws ClassNotFoundException {
    for (String name : names) {
      Class.forName(name.replace('/', '.'), false, ClassLoader.getSystemClassLoader());
      if (!changed.contains(name)) throw new IllegalStateException(name + " could not be changed");
    }
  }

  @Override
  public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
    if (name == null || !SOCKETS.contains(name) && !FENCERS.contains(name)) return null;
    ConstantPool pool = new ConstantPool(bytes);
    int changes = SOCKETS.contains(name)
        ? pool.redirect("sun/nio/ch/Net", Set.of("bind", "connect", "accept"), "sun/nio/ch/LabSockets")
        : pool.replace("com/jcraft/jsch/", "halab/Fencing$")
            + pool.replace("java/lang/ProcessBuilder", "halab/Fencing$Command");
    if (changes > 0) changed.add(name);
    return pool.toClassFile();
  }
}
