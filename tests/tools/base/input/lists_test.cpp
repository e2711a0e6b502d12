// Tests lists of keys and nodes in other programs' formats. A misread list puts keys on the wrong nodes, so each must
// be parsed correctly or rejected.
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "tests/tools/program.hpp"
#include "tools/base/input/name_list.hpp"
#include "tools/base/input/nodes.hpp"

namespace orrery::tools::lists_test {
namespace {

using Strings = std::vector<std::string>;

bool has(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }
std::string file(const std::string& name) { return "tests/data/people/" + name; }

/// Where some keys are, by nodes as they are written on the command line.
std::string placed_on(const std::string& nodes) {
  const Ran ran = orrery({"hash", "--nodes", nodes, "user:1", "user:2", "user:3", "user:4", "user:5", "user:6"});
  CHECK_MESSAGE(ran.status == 0, ran.err);
  return ran.out;
}

std::string why_no_nodes(const std::string& nodes) {
  const Ran ran = orrery({"hash", "--nodes", nodes, "user:1"});
  CHECK(ran.status == 2);
  CHECK(ran.out.empty());
  return ran.err;
}

std::string why_no_keys(std::string_view text) {
  try {
    static_cast<void>(keys_in(text));
  } catch (const NoList& error) {
    return error.what();
  }
  return "keys";
}

}  // namespace

TEST_CASE("nodes with weights are the same nodes in every form") {
  const std::string right = placed_on("a=2,b=1");
  REQUIRE(right != placed_on("a,b"));
  for (const char* name : {"nodes.json", "nodes.csv", "nodes.yaml"}) {
    CAPTURE(name);
    CHECK(placed_on("@" + file(name)) == right);
  }
  const Folder folder;
  for (const std::string_view text :
       {"Node;Weight\na;2\nb;1\n", "weight\tname\n2\ta\n1\tb\n", "\"host\",\"weight\"\n\"a\",\"2\"\n\"b\",\"1.0\"\n",
        "# servers\na 2\nb 1\n", "sep=;\nServers of May\nnode;weight;\na;2;\n;;\nb;1;\n", "a = 2\nb = 1\n",
        "- a=2\n- b\n", "nodes:\n  - a: 2\n  - b: 1\n", "\"a\": 2\n\"b\": 1\n",
        R"([{"name": "a", "weight": 2}, {"name": "b"}])", R"({"nodes": {"a": 2, "b": 1}})",
        "{\"host\": \"a\", \"weight\": 2}\n{\"host\": \"b\", \"weight\": 1}\n", R"(["a=2", "b"])"}) {
    CAPTURE(text);
    CHECK(placed_on("@" + folder.write("nodes", text)) == right);
  }
}

TEST_CASE("headers, remarks and comments are no nodes") {
  const Folder folder;
  const std::string right = placed_on("a,b");
  struct Row {
    std::string_view text;
    std::string_view note;
  };
  for (const Row& row : {Row{"Node\na\nb\n", "skipped the header \"Node\""},
                         Row{"node,Remarks\na,\"new, fast\"\nb,\n", "ignored the column \"Remarks\""},
                         Row{"Our ring,,\nnode,weight,RAM\na,1,64\nb,1,32\n", "skipped the title \"Our ring\""},
                         Row{"- node: a\n  weight: 1\n  owner: ops\n- node: b\n", "ignored the key \"owner\""},
                         Row{"a # rack 1\nb\t# rack 2, at the top\n", ""}, Row{"a:\n  weight: 1\nb: 1\n", ""}}) {
    CAPTURE(row.text);
    const std::string path = "@" + folder.write("nodes", row.text);
    CHECK(placed_on(path) == right);
    const std::string notes = orrery({"hash", "--nodes", path, "k"}).err;
    CHECK((row.note.empty() ? notes.empty() : has(notes, row.note)));
  }
  CHECK(placed_on("@" + folder.write("nodes", "server=1\ntotal=1\n")) == placed_on("server,total"));
}

TEST_CASE("twemproxy's servers have their weights after their ports") {
  const Folder folder;
  const std::string right = placed_on("10.0.0.1:11211=1,10.0.0.1:11212=3");
  CHECK(placed_on("10.0.0.1:11211:1,10.0.0.1:11212:3") == right);
  CHECK(placed_on("@" + folder.write("n.yml", "servers:\n - 10.0.0.1:11211:1\n - 10.0.0.1:11212:3\n")) == right);
}

TEST_CASE("the name of a file is no node") {
  CHECK(has(why_no_nodes(file("nodes.csv")), "write @" + file("nodes.csv")));
}

TEST_CASE("a node's zone may be a column") {
  const Folder folder;
  const std::string table = folder.write("nodes.csv", "node,zone,weight\na,east,2\nb,west,1\n");
  const auto report = nlohmann::json::parse(orrery({"hash", "--json", "--nodes", "@" + table, "k"}).out);
  CHECK(report["nodes"][0]["zone"] == "east");
  CHECK(report["nodes"][0]["weight"] == 2);
  CHECK(report["nodes"][1]["zone"] == "west");
}

TEST_CASE("nodes with ambiguous names are rejected") {
  const Folder folder;
  struct Row {
    std::string_view text;
    std::string_view says;
  };
  for (const Row& row :
       {Row{"a,2\nb,1\n", "line 1 has 2 columns, and it is unclear which holds the nodes and which the weights"},
        Row{"a,east\nb,west\n", "line 1 has 2 columns"},
        Row{"backend,east\nweb,west\n", "line 1 has 2 columns"},
        Row{"node,weight\n\na,2\nb\n", "line 4: expected 2 cells"},
        Row{"a,2\nnode,weight\nz,1\n", "line 1: this row is above the header"},
        Row{"node,zone\na,x\nnode,zone\n", "line 3: the header is repeated"},
        Row{"node,weight\na,2\nb,1\nGrand Total,3\n", "line 4: \"Grand Total\" looks like a total"},
        Row{"a 2\nb 1\nSumme 3\n", "line 3: \"Summe\" looks like a total"},
        Row{"server\na\n", "line 1: \"server\" looks like a header"},
        Row{"ip\n10.0.0.1\n10.0.0.2\n", "line 1: \"ip\" looks like a header"},
        Row{"node\n----\na\n", "line 2: \"----\" looks like a dividing line"},
        Row{"node,capacity\na,2\n", "\"capacity\" may be the weight"},
        Row{"node,Availability Zone\na,x\n", "may be the zone"},
        Row{"node,status\na,retired\n", "may be whether the node is a member"},
        Row{"name,address\na,b\n", "the columns \"name\" and \"address\" mean the same"},
        Row{"node,zone\na,x\nb,\n", "line 3: only one of \"a\" and \"b\" has a zone"},
        Row{"node,zone\na,x\nb,X\n", "are almost the same"},
        Row{"node,zone\na,x # old\n", "has a comment"},
        Row{"node,remarks\na,\"one\nb,two\"\n", "line 2: the quote"},
        Row{"a\u00a0\nb\n", "no-break"},
        Row{"a|2\nb|1\n", "is not a valid node name"},
        Row{"Knoten;Gewicht\na;2,5\nb;1\n", "which holds the nodes and which the weights"},
        Row{"host,port\na,1\nb,2\n", "unknown column \"port\""},
        Row{"node;weight\na;2,5\n", "the weight \"2,5\" is malformed: use a decimal point, as in 2.5"},
        Row{"a=2,5\n", "a=2,5: write a weight with a decimal point"},
        Row{"server a:80 weight=5;\n", "\"server a:80 weight\" is not a valid node name"},
        Row{"a:\nb:\n", "expected the weight of this node"},
        Row{"[\"a\", \"b\"", "is truncated (line 1)"},
        Row{"{a,b}", "a key needs quotes: \"a\""},
        Row{"{\"a\": [1]}", "expected the weight of this node"},
        Row{"[{\"name\": \"a\", \"port\": 1}]", "unknown key \"port\""},
        Row{"{\"a\": 2, \"a\": 1}", "duplicate key \"a\""}}) {
    CAPTURE(row.text);
    const std::string path = folder.write("nodes", row.text);
    const std::string said = why_no_nodes("@" + path);
    CHECK_MESSAGE(has(said, row.says), said);
    CHECK(has(said, path));
  }
}

TEST_CASE("input that is meant as JSON is parsed as JSON or rejected with the location") {
  const auto refused = [](const char* name) {
    const Ran ran = orrery({"hash", "--nodes", "a,b", "--keys", file(name)});
    CHECK(ran.status == 2);
    CHECK(ran.out.empty());
    CHECK(has(ran.err, std::string(name) + ": "));
    return ran.err;
  };
  CHECK(has(refused("keys-cut.json"), "not a valid JSON array: the file is truncated (line 1)"));
  CHECK(has(refused("keys-objects.json"), "element 1 of this array is an object"));
  CHECK(has(refused("keys-comma.json"), "line 3, column 11: trailing comma"));
  CHECK(has(refused("keys.xlsx"), "contains a NUL byte; expected plain text in UTF-8"));
  CHECK(has(why_no_keys("{\"keys\": [\"a\"]}"), "found a JSON object, but expected keys"));
  CHECK(has(why_no_keys("{\"key\": \"a\"}\n{\"key\": \"b\"}\n"), "found a JSON object, but expected keys"));
  CHECK(has(why_no_keys("[\"a\"]\n[\"b\"]\n"), "line 2, column 1: unexpected text after the JSON value"));
  CHECK(has(why_no_keys("[\"a\", null]"), "element 2 of this array is null"));
  CHECK(has(why_no_keys(std::string(200'000, '[')), "element 1 of this array is an array"));
  CHECK(has(why_no_keys("['a', 'b'"), "not a valid YAML list: line "));
  CHECK(has(why_no_keys("- a\n---\n- b\n"), "expected a single YAML list"));
}

TEST_CASE("keys that merely start like JSON are read as keys") {
  CHECK(keys_in("{user1}.name\n{user1}.age\n").keys == Strings{"{user1}.name", "{user1}.age"});
  CHECK(keys_in("[::1]:80\n[2001:db8::1]:80\n").keys == Strings{"[::1]:80", "[2001:db8::1]:80"});
  CHECK(keys_in("[7]x\n[8]x\n").keys == Strings{"[7]x", "[8]x"});
}

TEST_CASE("keys are read from a named column and from a YAML list") {
  const Strings two{"user:1", "user:2"};
  for (const std::string_view text : {"key,size\nuser:1,10\nuser:2,20\n", "Size;Key\n10;user:1\n20;user:2\n",
                                      "\"key\"\t\"x\"\n\"user:1\"\t\"y\"\nuser:2\tz\n",
                                      "- user:1 # the first\n- user:2\n", "# of May\nkey,size\nuser:1,1\n,\nuser:2,2\n",
                                      "keys:\n  - \"user:1\"\n  - \"user:2\"\n", "['user:1', 'user:2',]"}) {
    CAPTURE(text);
    CHECK(keys_in(text).keys == two);
  }
  CHECK(has(why_no_keys("id;bytes\nuser:1;10\nuser:2;20\n"), "none is named \"key\""));
  CHECK(has(why_no_keys("key,size\nuser:1,10\n,20\n"), "row 3 of this table has no key"));
  CHECK(has(why_no_keys("```json\n[\"user:1\"]\n```\n"), "there is extra text around this list"));
  CHECK(keys_in("key\nuser:1\n").notes.size() == 1);
}

}  // namespace orrery::tools::lists_test
