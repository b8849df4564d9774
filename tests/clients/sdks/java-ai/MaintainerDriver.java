import com.alibaba.nacos.api.ai.model.skills.SkillMeta;
import com.alibaba.nacos.api.ai.model.skills.SkillResource;
import com.alibaba.nacos.maintainer.client.ai.AiMaintainerFactory;
import com.alibaba.nacos.maintainer.client.ai.AiMaintainerService;
import com.alibaba.nacos.maintainer.client.ai.SkillMaintainerService;
import java.io.ByteArrayOutputStream;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Manages a skill and an AgentSpec, as HiMarket does. Usage: MaintainerDriver ADDRESSES. */
public class MaintainerDriver extends Steps {
  private static final String SPACE = "public";
  private static final String SKILL = "pdf-tools";
  private static final String SPEC = "reviewer";

  private static byte[] archive(String mainFile, String text) throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream files = new ZipOutputStream(bytes)) {
      files.putNextEntry(new ZipEntry(mainFile));
      files.write(text.getBytes("UTF-8"));
      files.putNextEntry(new ZipEntry("assets/logo.png"));
      files.write(new byte[] {0, -1, 2});
    }
    return bytes.toByteArray();
  }

  private static String skillMd(String body) {
    return "---\nname: " + SKILL + "\ndescription: 工具\n---\n" + body;
  }

  private static void manageSkill(SkillMaintainerService skills) throws Exception {
    check(skills.uploadSkillFromZip(SPACE, archive("SKILL.md", skillMd("One")), true), SKILL,
        "a skill is uploaded");
    check(skills.getSkillMeta(SPACE, SKILL).getEditingVersion(), "0.0.1", "as a draft");
    check(skills.submit(SPACE, SKILL, "0.0.1"), "0.0.1", "it is submitted");
    check(skills.publish(SPACE, SKILL, "0.0.1", true), true, "it is published");
    skills.uploadSkillFromZip(SPACE, archive("SKILL.md", skillMd("Two")), true);
    check(skills.forcePublish(SPACE, SKILL, "0.0.2", true), true, "a draft is published by force");
    check(skills.getSkillMeta(SPACE, SKILL).getLabels(), Map.of("latest", "0.0.2"), "as the latest");
    skills.updateLabels(SPACE, SKILL, "{\"latest\":\"0.0.1\"}");
    check(skills.listSkills(SPACE, "pdf", "blur", 1, 10).getPageItems().get(0).getLabels(),
        Map.of("latest", "0.0.1"), "the latest is set back");
    check(skills.getSkillVersionDetail(SPACE, SKILL, "0.0.2").getSkillMd(), skillMd("Two"),
        "a version has its text");
    SkillResource logo =
        skills.getSkillVersionDetail(SPACE, SKILL, "0.0.2").getResource().get("assets_logo__png");
    check(logo.getContent() + logo.getMetadata(), "AP8C{encoding=base64}", "and its files");
    skills.changeOnlineStatus(SPACE, SKILL, "version", "0.0.2", false);
    SkillMeta meta = skills.getSkillMeta(SPACE, SKILL);
    check(meta.getVersions().get(0).getStatus() + meta.getOnlineCnt(), "offline1",
        "a version is taken offline");
    check(skills.deleteSkill(SPACE, SKILL), true, "the skill is deleted");
    check(skills.listSkills(SPACE, "", "blur", 1, 10).getTotalCount(), 0, "and not listed");
  }

  private static void manageAgentSpec(AiMaintainerService service) throws Exception {
    var specs = service.agentSpec();
    String manifest = "{\"worker\":{\"suggested_name\":\"" + SPEC + "\"}}";
    check(specs.uploadAgentSpecFromZip(SPACE, archive("manifest.json", manifest), true), SPEC,
        "an AgentSpec is uploaded");
    check(specs.submit(SPACE, SPEC, "0.0.1"), "0.0.1", "it is submitted");
    check(specs.publish(SPACE, SPEC, "0.0.1", true), true, "it is published");
    check(specs.getAgentSpecVersionDetail(SPACE, SPEC, "0.0.1").getContent(), manifest,
        "it has its manifest");
    specs.changeOnlineStatus(SPACE, SPEC, "version", "0.0.1", false);
    check(specs.getAgentSpecAdminDetail(SPACE, SPEC).getOnlineCnt(), 0, "it is taken offline");
    check(specs.deleteAgentSpec(SPACE, SPEC), true, "it is deleted");
  }

  public static void main(String[] arguments) throws Exception {
    // One node, because another one may not have the last change yet.
    AiMaintainerService service =
        AiMaintainerFactory.createAiMaintainerService(properties(arguments[0].split(",")[0]));
    manageSkill(service.skill());
    manageAgentSpec(service);
    System.exit(0);
  }
}
