import com.alibaba.nacos.api.ai.AiFactory;
import com.alibaba.nacos.api.ai.AiService;
import com.alibaba.nacos.api.ai.listener.AbstractNacosAgentSpecListener;
import com.alibaba.nacos.api.ai.listener.AbstractNacosSkillListener;
import com.alibaba.nacos.api.ai.listener.NacosAgentSpecEvent;
import com.alibaba.nacos.api.ai.listener.NacosSkillEvent;
import com.alibaba.nacos.api.ai.model.agentspecs.AgentSpec;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Follows a skill and an AgentSpec. Usage: ListeningDriver ADDRESSES. */
public class ListeningDriver extends Steps {
  private static String versionOf(AgentSpec x) {
    return x.getResource().get("ref_version__txt").getContent();
  }

  public static void main(String[] arguments) throws Exception {
    AiService service = AiFactory.createAiService(properties(arguments[0]));
    ask("release skills 0.0.1");
    ask("release agentspecs 0.0.1");
    List<NacosSkillEvent> skills = new CopyOnWriteArrayList<>();
    List<String> specs = new CopyOnWriteArrayList<>();
    byte[] skill = service.subscribeSkill("pdf-tools", null, null, new AbstractNacosSkillListener() {
      @Override
      public void onEvent(NacosSkillEvent event) {
        skills.add(event);
      }
    });
    AgentSpec spec = service.subscribeAgentSpec("reviewer", new AbstractNacosAgentSpecListener() {
      @Override
      public void onEvent(NacosAgentSpecEvent event) {
        specs.add(versionOf(event.getAgentSpec()));
      }
    });
    check(versionIn(skill), "0.0.1", "the skill is found");
    check(versionOf(spec), "0.0.1", "the AgentSpec is found");
    ask("await-304 /ai/skills");
    ask("await-304 /ai/agentspecs");
    ask("release skills 0.0.2");
    ask("release agentspecs 0.0.2");
    eventually(() -> skills.stream().anyMatch(x -> "0.0.2".equals(x.getResolvedVersion())), true,
        "a listener gets the new skill");
    check(versionIn(skills.get(skills.size() - 1).getZipBytes()), "0.0.2", "with its files");
    eventually(() -> specs.contains("0.0.2"), true, "a listener gets the new AgentSpec");
    service.shutdown();
    System.exit(0);
  }
}
