import com.alibaba.cloud.nacos.parser.NacosDataParserHandler;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.util.ArrayList;

/** Reads a JSON list of [format, content], and writes for each null, or why Spring rejects it. */
public class Judge {
  public static void main(String[] files) throws Exception {
    // Otherwise Java's parser fetches the DTD that a document names.
    System.setProperty("javax.xml.accessExternalDTD", "");
    var json = new ObjectMapper();
    var errors = new ArrayList<String>();
    for (var item : json.readValue(new File(files[0]), String[][].class)) {
      try {
        NacosDataParserHandler.getInstance().parseNacosData("app." + item[0], item[1], item[0]);
        errors.add(null);
      } catch (Exception | StackOverflowError error) {
        errors.add(error.toString());
      }
    }
    json.writeValue(new File(files[1]), errors);
  }
}
