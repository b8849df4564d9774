import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.config.ConfigService;
import com.alibaba.nacos.api.config.listener.AbstractFuzzyWatchEventWatcher;
import com.alibaba.nacos.api.config.listener.AbstractListener;
import com.alibaba.nacos.api.config.listener.ConfigFuzzyWatchChangeEvent;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;

/** A client for configurations. It reads one command per line, and answers each with one line. */
public class ConfigDriver {
  private static final String GROUP = "G";

  private final ConfigService service;
  /** The data ids according to the events of the fuzzy watch. */
  private final Set<String> watched = new ConcurrentSkipListSet<>();
  private volatile String heard = "";

  private ConfigDriver(String addresses, String labels) throws Exception {
    Properties properties = new Properties();
    properties.put("serverAddr", addresses);
    properties.put("nacos.app.conn.labels", labels);
    service = NacosFactory.createConfigService(properties);
  }

  private String watch(String pattern) throws Exception {
    var watcher = new AbstractFuzzyWatchEventWatcher() {
      @Override
      public void onEvent(ConfigFuzzyWatchChangeEvent event) {
        if (event.getChangedType().equals("DELETE_CONFIG"))
          watched.remove(event.getDataId());
        else
          watched.add(event.getDataId());
      }
    };
    var keys = service.fuzzyWatchWithGroupKeys(pattern, GROUP, watcher).get(60, TimeUnit.SECONDS);
    return String.join(" ", new TreeSet<>(keys));
  }

  private String listen(String dataId) throws Exception {
    return service.getConfigAndSignListener(dataId, GROUP, 30_000, new AbstractListener() {
      @Override
      public void receiveConfigInfo(String content) {
        heard = content;
      }
    });
  }

  private String run(String[] words) throws Exception {
    switch (words[0]) {
      case "watch":
        return watch(words[1]);
      case "watched":
        return String.join(" ", watched);
      case "listen":
        return listen(words[1]);
      case "heard":
        return heard;
      case "get":
        return service.getConfig(words[1], GROUP, 30_000);
      case "get-with-result":
        // Only 3.3 has this method.
        Object result = ConfigService.class.getMethod("getConfigWithResult", String.class, String.class, long.class)
                            .invoke(service, words[1], GROUP, 30_000L);
        return (String) result.getClass().getMethod("getContent").invoke(result);
      default:
        throw new IllegalArgumentException(words[0]);
    }
  }

  public static void main(String[] arguments) throws Exception {
    var answers = System.out;
    System.setOut(System.err);
    try {
      var driver = new ConfigDriver(arguments[0], arguments[1]);
      var in = new BufferedReader(new InputStreamReader(System.in));
      for (String line; (line = in.readLine()) != null;)
        answers.println(driver.run(line.split(" ")));
    } catch (Throwable failed) {
      failed.printStackTrace();
    }
    System.exit(0); // the threads of the SDK would keep the process alive
  }
}
