import com.alibaba.nacos.api.ai.AiFactory;
import com.alibaba.nacos.api.ai.AiService;
import com.alibaba.nacos.api.ai.listener.AbstractNacosPromptListener;
import com.alibaba.nacos.api.ai.listener.NacosPromptEvent;
import com.alibaba.nacos.api.ai.model.prompt.Prompt;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Follows a prompt and downloads skills, as AgentScope does. Usage: LoadingDriver ADDRESSES. */
public class LoadingDriver extends Steps {
  private static void followPrompt(AiService service) throws Exception {
    ask("release prompt 0.0.1");
    List<String> versions = new CopyOnWriteArrayList<>();
    Prompt first = service.subscribePrompt("support", null, null, new AbstractNacosPromptListener() {
      @Override
      public void onEvent(NacosPromptEvent event) {
        versions.add(event.getPrompt().getVersion());
      }
    });
    check(first.render(Map.of("name", "Ann")), "你好 Ann, from 0.0.1", "the prompt is found");
    check(first.getVariables().get(0).getDefaultValue(), "you", "with its variables");
    ask("await-304 QueryPromptRequest");
    ask("release prompt 0.0.2");
    eventually(() -> versions.contains("0.0.2"), true, "a listener gets the new prompt");
    check(service.getPromptByLabel("support", "stable").getVersion(), "0.0.1",
        "the label has the old prompt");
  }

  private static void loadSkills(AiService service) throws Exception {
    ask("release skills 0.0.1");
    ask("release skills 0.0.2");
    check(versionIn(service.downloadSkillZip("pdf-tools")), "0.0.2", "the latest skill");
    check(versionIn(service.downloadSkillZipByVersion("pdf-tools", "0.0.1")), "0.0.1",
        "a skill by its version");
    check(versionIn(service.downloadSkillZipByLabel("pdf-tools", "stable")), "0.0.1",
        "a skill by its label");
    check(errorOf(() -> service.downloadSkillZip("other")), 404, "an unknown skill");
  }

  public static void main(String[] arguments) throws Exception {
    AiService service = AiFactory.createAiService(properties(arguments[0]));
    followPrompt(service);
    loadSkills(service);
    service.shutdown();
    System.exit(0);
  }
}
