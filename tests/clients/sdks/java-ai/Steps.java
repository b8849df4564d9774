import com.alibaba.nacos.api.exception.NacosException;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** What the Java drivers of ai_test.py share. They end with exit status 1 if an answer is wrong. */
class Steps {
  private static final BufferedReader INPUT = new BufferedReader(new InputStreamReader(System.in));

  static void check(Object seen, Object wanted, String what) {
    if (!Objects.equals(seen, wanted)) {
      System.out.println("wrong: " + what + ": " + seen + " instead of " + wanted);
      System.exit(1);
    }
    System.out.println("ok: " + what);
  }

  /** Waits until the test has done something that SDKs can't do. */
  static void ask(String request) throws Exception {
    System.out.println("do: " + request);
    INPUT.readLine();
  }

  /** The code of the error that a call ends with. 0 if it succeeds. */
  static int errorOf(Callable<Object> call) throws Exception {
    try {
      call.call();
      return 0;
    } catch (NacosException e) {
      return e.getErrCode();
    }
  }

  static void eventually(Callable<Object> read, Object wanted, String what)
      throws Exception {
    for (int i = 0; i < 120 && (errorOf(read) != 0 || !Objects.equals(read.call(), wanted)); ++i) {
      Thread.sleep(500);
    }
    check(read.call(), wanted, what);
  }

  static Properties properties(String addresses) {
    Properties properties = new Properties();
    properties.setProperty("serverAddr", addresses);
    properties.setProperty("username", System.getenv("DRIVER_USER"));
    properties.setProperty("password", System.getenv("DRIVER_PASSWORD"));
    return properties;
  }

  /** The file in the skill of `do: release` that has its version. Null if it is missing. */
  static String versionIn(byte[] archive) throws Exception {
    ZipInputStream files = new ZipInputStream(new ByteArrayInputStream(archive));
    for (ZipEntry x = files.getNextEntry(); x != null; x = files.getNextEntry()) {
      if (x.getName().equals("pdf-tools/ref/version.txt")) {
        return new String(files.readAllBytes(), "UTF-8");
      }
    }
    return null;
  }
}
