package io.cairn.provider.openstack;

import io.cairn.graph.node.Fence;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The OpenStack account with which the instances fence each other. fence_openstack(8) accepts only
 * names, and neither regions nor application credentials.
 *
 * @param url Keystone's URL
 * @param domain the project's domain
 * @param userDomain the users' domain
 */
record Account(String url, String project, String domain, String userDomain) {
  /** The ID and name of every cloud's initial domain (keystone-manage(1)). */
  private static final String FIRST_ID = "default";

  private static final String FIRST = "Default";

  static Account ask(Client client) {
    JsonNode said = client.ask(List.of("configuration", "show"));
    String project = said.path("auth.project_name").asString("");
    String id = said.path("auth.project_domain_id").asString("");
    if (project.isEmpty()) {
      String own = client.run(List.of("token", "issue", "-f", "value", "-c", "project_id")).strip();
      JsonNode shown = client.ask(List.of("project", "show", own));
      project = shown.path("name").asString("");
      id = shown.path("domain_id").asString("");
    }
    String domain = name(said, "project_domain_name", id);
    String userId = said.path("auth.user_domain_id").asString(id);
    return new Account(
        said.path("auth.auth_url").asString(""),
        project,
        domain,
        name(said, "user_domain_name", userId));
  }

  private static String name(JsonNode said, String key, String id) {
    String name = said.path("auth." + key).asString("");
    if (name.isEmpty() && !id.isEmpty() && !id.equals(FIRST_ID)) {
      throw new CloudFailure(
          "the instances need the name of the domain %s to fence each other. Write it into"
                  .formatted(id)
              + " clouds.yaml, as "
              + key);
    }
    return name.isEmpty() ? FIRST : name;
  }

  /** The fence device of that server. */
  Fence fence(String user, String server) {
    return new Fence(url, user, new Fence.Protocol.OpenStack(project, domain, userDomain, server));
  }
}
