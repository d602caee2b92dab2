package io.cairn.proposal.foreign;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * An element of an OVF descriptor. Names are compared without their prefixes: the namespaces differ
 * between versions and products, and some products leave them undeclared.
 */
record OvfElement(Element element) {
  /** The root element. A document type could name files or hosts, and is refused. */
  static OvfElement parse(byte[] xml) throws OvfDescriptor.Unreadable {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      DocumentBuilder builder = factory.newDocumentBuilder();
      builder.setErrorHandler(new DefaultHandler());
      return new OvfElement(builder.parse(new ByteArrayInputStream(xml)).getDocumentElement());
    } catch (ParserConfigurationException | SAXException | IOException e) {
      throw new OvfDescriptor.Unreadable(
          "it is not valid XML: " + String.valueOf(e.getMessage()).replaceFirst("\\.$", ""));
    }
  }

  /** The elements with one of these names at any depth, in the document's order. */
  List<OvfElement> all(String... names) {
    NodeList nodes = element.getElementsByTagName("*");
    return IntStream.range(0, nodes.getLength())
        .mapToObj(nodes::item)
        .filter(node -> List.of(names).contains(name(node)))
        .map(node -> new OvfElement((Element) node))
        .toList();
  }

  /** The text of the first child with that name, unless it is blank. */
  Optional<String> text(String name) {
    return all(name).stream()
        .filter(child -> child.element.getParentNode().isSameNode(element))
        .map(OvfElement::text)
        .filter(text -> !text.isEmpty())
        .findFirst();
  }

  String text() {
    return element.getTextContent().strip();
  }

  /** The value of the attribute; empty text if there is none. */
  String attribute(String name) {
    NamedNodeMap attributes = element.getAttributes();
    return IntStream.range(0, attributes.getLength())
        .mapToObj(attributes::item)
        .filter(attribute -> name(attribute).equals(name))
        .map(Node::getNodeValue)
        .findFirst()
        .orElse("");
  }

  private static String name(Node node) {
    return node.getNodeName().substring(node.getNodeName().indexOf(':') + 1);
  }
}
