import com.alibaba.nacos.api.ai.AiFactory;
import com.alibaba.nacos.api.ai.AiService;
import com.alibaba.nacos.api.ai.listener.AbstractNacosAgentCardListener;
import com.alibaba.nacos.api.ai.listener.AbstractNacosMcpServerListener;
import com.alibaba.nacos.api.ai.listener.NacosAgentCardEvent;
import com.alibaba.nacos.api.ai.listener.NacosMcpServerEvent;
import com.alibaba.nacos.api.ai.model.a2a.AgentCard;
import com.alibaba.nacos.api.ai.model.mcp.McpServerBasicInfo;
import com.alibaba.nacos.api.ai.model.mcp.McpServerRemoteServiceConfig;
import com.alibaba.nacos.api.ai.model.mcp.McpTool;
import com.alibaba.nacos.api.ai.model.mcp.McpToolSpecification;
import com.alibaba.nacos.api.ai.model.mcp.registry.ServerVersionDetail;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Publishes and finds MCP servers and agents with the Java SDK.
 * Usage: AiDriver ADDRESSES. Ends with exit status 1 if an answer is wrong. See ai_test.py.
 */
public class AiDriver extends Steps {
  private static final String SERVER = "java-tools";
  private static final String AGENT = "java agent";

  private static void release(AiService service, String version) throws Exception {
    ServerVersionDetail detail = new ServerVersionDetail();
    detail.setVersion(version);
    McpServerBasicInfo server = new McpServerBasicInfo();
    server.setName(SERVER);
    server.setProtocol("mcp-sse");
    server.setFrontProtocol("mcp-sse");
    server.setDescription("Tools of a test");
    server.setVersionDetail(detail);
    McpServerRemoteServiceConfig remote = new McpServerRemoteServiceConfig();
    remote.setExportPath("/sse");
    server.setRemoteServerConfig(remote);
    McpTool tool = new McpTool();
    tool.setName("tool-" + version);
    tool.setInputSchema(Map.of("type", "object"));
    McpToolSpecification tools = new McpToolSpecification();
    tools.setTools(List.of(tool));
    service.releaseMcpServer(server, tools);
  }

  private static void useMcp(AiService service) throws Exception {
    release(service, "1.0.0");
    check(service.getMcpServer(SERVER).getToolSpec().getTools().get(0).getName(), "tool-1.0.0",
        "the server is found with its tools");
    List<String> versions = new CopyOnWriteArrayList<>();
    service.subscribeMcpServer(SERVER, new AbstractNacosMcpServerListener() {
      @Override
      public void onEvent(NacosMcpServerEvent event) {
        versions.add(event.getMcpServerDetailInfo().getVersionDetail().getVersion());
      }
    });
    service.registerMcpServerEndpoint(SERVER, "10.1.0.7", 8000, "1.0.0");
    eventually(() -> service.getMcpServer(SERVER).getBackendEndpoints().size(), 1,
        "its address is registered");
    ask("restart");
    eventually(() -> service.getMcpServer(SERVER).getBackendEndpoints().isEmpty(), false,
        "the address is still there after all nodes have restarted");
    release(service, "1.1.0");
    eventually(() -> versions.isEmpty() ? null : versions.get(versions.size() - 1), "1.1.0",
        "a listener gets the new version");
    service.deregisterMcpServerEndpoint(SERVER, "10.1.0.7", 8000);
    eventually(() -> service.getMcpServer(SERVER, "1.0.0").getBackendEndpoints().size(), 0,
        "the address is gone");
    ask("remove mcp mcpName=" + SERVER + "&version=1.1.0");
    eventually(() -> service.getMcpServer(SERVER).getVersionDetail().getVersion(), "1.0.0",
        "the version that is left is the latest");
    ask("remove mcp mcpName=" + SERVER);
    eventually(() -> errorOf(() -> service.getMcpServer(SERVER)), 404, "the server is removed");
  }

  private static void useAgents(AiService service) throws Exception {
    List<String> versions = new CopyOnWriteArrayList<>();
    AgentCard card = new AgentCard();
    card.setName(AGENT);
    card.setVersion("1.0.0");
    card.setProtocolVersion("0.3.0");
    card.setPreferredTransport("JSONRPC");
    card.setUrl("http://10.1.0.9:9000/a2a");
    service.releaseAgentCard(card);
    check(service.getAgentCard(AGENT).getUrl(), card.getUrl(), "the agent is found");
    service.registerAgentEndpoint(AGENT, "1.0.0", "10.1.0.10", 9001);
    eventually(() -> service.getAgentCard(AGENT).getUrl(), "http://10.1.0.10:9001",
        "the registered address replaces that of the card");
    service.deregisterAgentEndpoint(AGENT, "1.0.0", "10.1.0.10", 9001);
    eventually(() -> service.getAgentCard(AGENT).getUrl(), card.getUrl(),
        "without an address, the card has its own");
    service.subscribeAgentCard(AGENT, new AbstractNacosAgentCardListener() {
      @Override
      public void onEvent(NacosAgentCardEvent event) {
        versions.add(event.getAgentCard().getVersion());
      }
    });
    card.setVersion("1.1.0");
    service.releaseAgentCard(card, "SERVICE", true);
    eventually(() -> versions.contains("1.1.0"), true, "a listener gets the new card");
    ask("remove a2a agentName=" + AGENT);
    eventually(() -> errorOf(() -> service.getAgentCard(AGENT)), 404, "the agent is removed");
  }

  public static void main(String[] arguments) throws Exception {
    AiService service = AiFactory.createAiService(properties(arguments[0]));
    useMcp(service);
    useAgents(service);
    service.shutdown();
    System.exit(0);
  }
}
