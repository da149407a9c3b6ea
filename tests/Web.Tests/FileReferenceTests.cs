using System.Text;
using System.Text.Json.Nodes;
using static ClusterPanel.Web.Tests.SourceTree;

namespace ClusterPanel.Web.Tests;

/// <summary>The manual's reference of the cluster file is made from the schema. <c>UPDATE_GOLDEN=1</c> writes it again.</summary>
public sealed class FileReferenceTests
{
    private static readonly JsonNode Schema = JsonNode.Parse(
        File.ReadAllText(Path.Combine(Root(), "src", "Core", "ClusterFiles", "Format", "cluster.schema.json"))
    )!;

    [Fact]
    public void Reference_OfTheManual_SaysWhatTheSchemaSays()
    {
        var page = new StringBuilder(
            """
            # Fields of the cluster file

            This page lists the fields of a [cluster file](cluster-file.md), as its schema describes them.
            A field that you leave out has its default in a new cluster, and stays as it is in a running one.

            """
        );
        AppendTable(page, "File", Schema);
        AppendTable(page, "Node", Schema["definitions"]!["node"]!);
        AppendTable(page, "SSH", Schema["definitions"]!["ssh"]!);
        var path = Path.Combine(Root(), "docs", "cluster-file-reference.md");
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
        {
            File.WriteAllText(path, page.ToString());
        }

        Assert.Equal(page.ToString(), File.ReadAllText(path));
    }

    private static void AppendTable(StringBuilder page, string title, JsonNode type)
    {
        page.Append(
            $"\n## {title}\n\n" + (type == Schema ? "" : $"{type["description"]}\n\n") + "| Field | Type | Meaning |\n|---|---|---|\n"
        );
        page.AppendJoin("", Rows("", type));
    }

    private static IEnumerable<string> Rows(string prefix, JsonNode? type) =>
        from property in type?["properties"]?.AsObject() ?? []
        let value = property.Value!
        let isRequired = type!["required"]?.AsArray().Any(name => $"{name}" == property.Key) == true
        let meaning = (value["description"] ?? Definition(value)["description"]) + (isRequired ? " Required." : "")
        from row in Rows($"{prefix}{property.Key}.", value)
            .Concat(Rows($"{prefix}{property.Key}[].", value["items"]))
            .Prepend($"| `{prefix}{property.Key}` | {TypeOf(value)} | {meaning} |\n")
        select row;

    private static JsonNode Definition(JsonNode type) => Schema["definitions"]![$"{type["$ref"]}".Split('/')[^1]]!;

    private static string TypeOf(JsonNode type) =>
        $"{type["$ref"]}".Split('/')[^1] switch
        {
            "node" => "[node](#node)",
            "ssh" => "[SSH](#ssh)",
            "secret" => OneOf(Definition(type)["examples"]!),
            _ when type["enum"] is { } values => OneOf(values),
            _ when type["items"] is { } items => $"list of {TypeOf(items)}",
            _ => $"{(type["type"] is JsonArray several ? several[0] : type["type"])}",
        };

    private static string OneOf(JsonNode values) => string.Join(" or ", values.AsArray().Select(v => $"`{v}`"));
}
