package io.cairn.engine.network;

/** Interfaces in the shape of {@code ip -json -details address show}. */
final class LinkJson {
  private LinkJson() {}

  /**
   * One interface.
   *
   * @param words its name, then {@code bridge} or {@code bond}, {@code :MASTER}, {@code mtu=BYTES}
   *     or addresses with prefix length
   */
  static String of(int index, String words) {
    String name = words.split(" ")[0];
    StringBuilder addresses = new StringBuilder();
    String kind = "";
    String master = "";
    String mtu = "1500";
    for (String word : words.substring(name.length()).strip().split(" ")) {
      if (word.equals("bridge") || word.equals("bond")) {
        kind = ",\"linkinfo\":{\"info_kind\":\"" + word + "\"}";
      } else if (word.startsWith(":")) {
        master = ",\"master\":\"" + word.substring(1) + "\"";
      } else if (word.startsWith("mtu=")) {
        mtu = word.substring(4);
      } else if (!word.isEmpty()) {
        String[] parts = word.split("/");
        addresses.append(addresses.isEmpty() ? "" : ",");
        addresses.append(
            "{\"family\":\"inet\",\"local\":\"%s\",\"prefixlen\":%s,\"scope\":\"global\"}"
                .formatted(parts[0], parts[1]));
      }
    }
    return "{\"ifindex\":%1$d,\"ifname\":\"%2$s\",\"address\":\"02:00:00:00:00:0%1$d\",\"flags\":[\"BROADCAST\",\"UP\"]%3$s%4$s,\"mtu\":%6$s,\"addr_info\":[%5$s]}"
        .formatted(index, name, master, kind, addresses, mtu);
  }
}
