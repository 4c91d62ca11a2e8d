import java.io.File;
import org.apache.hadoop.hdfs.server.common.Util;
import org.apache.hadoop.hdfs.server.datanode.StorageLocation;

/** Prints the directory that a NameNode, and then a DataNode, makes of each argument. */
public class Directories {
  public static void main(String[] texts) throws Exception {
    for (String text : texts) {
      if (text.startsWith("[")) System.out.println("-");
      else System.out.println(new File(Util.stringCollectionAsURIs(java.util.List.of(text)).get(0).getPath()));
      System.out.println(new File(StorageLocation.parse(text).getUri().getPath()));
    }
  }
}
