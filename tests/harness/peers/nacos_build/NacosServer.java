import com.alibaba.nacos.NacosServerBasicApplication;
import com.alibaba.nacos.NacosServerWebApplication;
import com.alibaba.nacos.core.listener.startup.NacosStartUp;
import com.alibaba.nacos.core.listener.startup.NacosStartUpManager;
import com.alibaba.nacos.sys.env.DeploymentType;
import com.alibaba.nacos.sys.env.EnvUtil;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** Starts Nacos without its console. The packages for Maven have no main class. */
public class NacosServer {
    public static void main(String[] arguments) {
        try {
            EnvUtil.setDeploymentType(DeploymentType.SERVER);
            NacosStartUpManager.start(NacosStartUp.CORE_START_UP_PHASE);
            var core = new SpringApplicationBuilder(NacosServerBasicApplication.class);
            var context = core.web(WebApplicationType.NONE).run(arguments);
            NacosStartUpManager.start(NacosStartUp.WEB_START_UP_PHASE);
            new SpringApplicationBuilder(NacosServerWebApplication.class).parent(context).run(arguments);
        } catch (Throwable error) {
            // Threads of Nacos would keep the process alive, and the test would wait for it.
            error.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }
}
