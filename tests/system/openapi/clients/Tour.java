import java.nio.file.Files;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.ActorsApi;
import org.openapitools.client.api.ConfigurationsApi;
import org.openapitools.client.api.InstancesApi;
import org.openapitools.client.api.ListenersOfConfigurationsApi;
import org.openapitools.client.api.LoginApi;

/** The tour of docs/applications/tour.md with a generated client. usage: Tour URL PASSWORD */
public class Tour {
  static final String IP = "10.0.0.1";
  static final String GROUP = "DEFAULT_GROUP";

  public static void main(String[] arguments) throws Exception {
    // The default timeout is shorter than a long poll.
    var client = new ApiClient().setBasePath(arguments[0]).setReadTimeout(60_000);
    logIn(client, arguments[1]);
    useInstances(client);
    useConfigurations(client);
    useV1(client);
  }

  static void logIn(ApiClient client, String password) throws ApiException {
    try {
      new ActorsApi(client).listActors().execute();
      throw new AssertionError("the node needs no login");
    } catch (ApiException refusal) {
      expect(403, refusal.getCode());
    }
    client.setBearerToken(new LoginApi(client).loginV3("nacos", password).execute().getAccessToken());
  }

  static void useInstances(ApiClient client) throws ApiException {
    var instances = new InstancesApi(client);
    var heartbeat = instances.registerInstanceClientV3("shop", IP, 8080).heartBeat(true);
    expect("ok", instances.registerInstanceClientV3("shop", IP, 8080).execute().getData());
    expect(0, heartbeat.execute().getCode());
    expect(IP, instances.listInstancesClientV3("shop").execute().getData().get(0).getIp());
    var actors = new ActorsApi(client).listActors().execute().getActors();
    expect(true, actors.stream().anyMatch(x -> "public@@DEFAULT_GROUP@@shop".equals(x.getKey())));
    expect("ok", instances.deregisterInstanceClientV3("shop", IP, 8080).execute().getData());
    expect(21003, heartbeat.execute().getCode());
  }

  static void useConfigurations(ApiClient client) throws Exception {
    var configs = new ConfigurationsApi(client);
    var read = configs.getConfigClientV3("app.yaml", GROUP);
    expect(20004, read.execute().getCode());
    expect(true, configs.publishConfigV3("app.yaml", GROUP, "name: a & b+c").execute().getData());
    var first = read.execute().getData();
    expect("name: a & b+c", first.getContent());

    var timer = Executors.newSingleThreadScheduledExecutor();
    timer.schedule(() -> configs.publishConfigV3("app.yaml", GROUP, "timeout: 5s").execute(), 1, TimeUnit.SECONDS);
    timer.shutdown();
    var changed = new ListenersOfConfigurationsApi(client)
        .listenToConfigsV1("app.yaml%02DEFAULT_GROUP%02" + first.getMd5() + "%01")
        .longPullingTimeout(30_000)
        .execute();
    expect("app.yaml%02DEFAULT_GROUP%01", Files.readString(changed.toPath()).strip());
    expect("timeout: 5s", read.execute().getData().getContent());
  }

  static void useV1(ApiClient client) throws ApiException {
    var instances = new InstancesApi(client);
    expect("ok", instances.registerInstanceV1("shop", IP, 8080).execute());
    expect(10200, instances.sendHeartbeatV1("shop").ip(IP).port(8080).execute().getCode());
    expect(IP, instances.listInstancesV1("shop").execute().getHosts().get(0).getIp());
    expect("ok", instances.deregisterInstanceV1("shop", IP, 8080).execute());
    var configs = new ConfigurationsApi(client);
    expect(true, configs.publishConfigV1("app.yaml", GROUP, "timeout: 9s").execute());
    expect("timeout: 9s", configs.getConfigV1("app.yaml", GROUP).execute());
  }

  static void expect(Object wanted, Object seen) {
    if (!wanted.equals(seen)) {
      throw new AssertionError("wanted " + wanted + ", but got " + seen);
    }
  }
}
