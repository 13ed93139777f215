package dev.cpgen.mbeans;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** What may be read, by a policy file of Jolokia: everything if it allows the command, and else the attributes that it lists. */
final class Policy {
    private final Map<ObjectName, NodeList> attributes = new HashMap<>();
    private final boolean allowsAll;

    Policy(String location) throws IOException {
        try {
            Document policy = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(location);
            allowsAll = has(policy.getElementsByTagName("command"), "read");
            NodeList beans = policy.getElementsByTagName("mbean");
            for (int index = 0; index < beans.getLength(); index++) {
                Element bean = (Element) beans.item(index);
                if (!bean.getParentNode().getNodeName().equals("allow"))
                    throw new IOException(location + " has a `deny`, which only Jolokia understands");
                String name = bean.getElementsByTagName("name").item(0).getTextContent();
                attributes.put(new ObjectName(name.strip()), bean.getElementsByTagName("attribute"));
            }
        } catch (ParserConfigurationException | SAXException | MalformedObjectNameException error) {
            throw new IOException(location + " is no policy", error);
        }
    }

    /** The nodes of a DOM are not thread-safe. */
    synchronized boolean allows(ObjectName bean, String attribute) {
        return allowsAll
                || attributes.entrySet().stream()
                        .anyMatch(rule -> rule.getKey().apply(bean)
                                && (has(rule.getValue(), attribute) || has(rule.getValue(), "*")));
    }

    private static boolean has(NodeList nodes, String text) {
        for (int index = 0; index < nodes.getLength(); index++)
            if (nodes.item(index).getTextContent().strip().equals(text)) return true;
        return false;
    }
}
