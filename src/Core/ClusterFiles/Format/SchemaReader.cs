using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>
/// Turns a cluster file into JSON along its schema. The schema gives each value its type, because YAML would read the version 1.30 as the
/// number 1.3. Errors never quote a value, which could be a secret.
/// </summary>
internal sealed class SchemaReader
{
    private const string Field = "file";
    private const int MaxErrors = 20;
    private static readonly string[] SecretFields = ["password", "passwd", "privateKey", "passphrase", "sudoPassword", "content"];

    private readonly JsonNode _schema = JsonNode.Parse(ClusterFile.Schema)!;
    private readonly Dictionary<string, int> _lines = [];
    private readonly List<FieldError> _errors = [];

    public JsonNode Read(string text)
    {
        if (Documents(text).Where(d => !IsNull(d)).ToList() is not [YamlMappingNode root])
        {
            throw new InvalidInputException(Field, ClusterFileMessages.NotOneDocument);
        }

        _lines[""] = (int)root.Start.Line;
        var json = Convert(root, _schema, "")!;
        InvalidInputException.ThrowIfAny(json["apiVersion"] is null ? [At("apiVersion", ClusterFileMessages.OtherFormat)] : _errors);
        return json;
    }

    /// <summary>An error at a field's line. For a field that the file lacks, that is the line of its parent.</summary>
    public FieldError At(string path, Message problem)
    {
        var known = path;
        while (!_lines.ContainsKey(known))
        {
            known = known[..Math.Max(0, known.LastIndexOfAny(['.', '[']))];
        }

        return new(path, ClusterFileMessages.At(_lines[known], path, problem));
    }

    private static IReadOnlyList<YamlNode> Documents(string text)
    {
        try
        {
            return YamlInput.Read(text);
        }
        catch (YamlInputException e)
        {
            throw new InvalidInputException(Field, ClusterFileMessages.AtLine(e.Line, e.Reason));
        }
    }

    private JsonNode? Convert(YamlNode node, JsonNode schema, string path)
    {
        schema = schema["$ref"] is { } reference ? _schema["definitions"]![reference.ToString().Split('/')[^1]]! : schema;
        var text = (node as YamlScalarNode)?.Value;
        return (Texts(schema["type"]), node) switch
        {
            (["object", ..], YamlMappingNode map) => Map(map, schema, path),
            (["object", "string"], YamlScalarNode) => new JsonObject { [Texts(schema["required"])[0]] = text },
            (["object", ..], _) => Wrong(path, ClusterFileMessages.NotMap),
            (["array"], YamlSequenceNode list) => new JsonArray([
                .. list.Select((item, i) => Item(item, schema["items"]!, $"{path}[{i}]")),
            ]),
            (["array"], _) => Wrong(path, ClusterFileMessages.NotList),
            (["integer"], _) => int.TryParse(text, CultureInfo.InvariantCulture, out var number)
                ? number
                : Wrong(path, ClusterFileMessages.NotNumber),
            (["boolean"], _) => text?.ToLowerInvariant() switch
            {
                "true" or "yes" or "on" => true,
                "false" or "no" or "off" => false,
                _ => Wrong(path, ClusterFileMessages.NotBoolean),
            },
            _ => text is null ? Wrong(path, ClusterFileMessages.NotText) : Text(text, schema, path),
        };
    }

    private JsonNode? Text(string text, JsonNode schema, string path) =>
        Texts(schema["enum"]) is [_, ..] values
            ? values.Find(v => v.Equals(text, StringComparison.OrdinalIgnoreCase)) ?? Wrong(path, ClusterFileMessages.NotOneOf(values))
        : schema["pattern"] is { } pattern && (!InputText.IsPlain(text) || !Regex.IsMatch(text, pattern.ToString()))
            ? Wrong(path, ClusterFileMessages.NotLike(Texts(schema["examples"])))
        : text;

    private JsonNode? Item(YamlNode item, JsonNode schema, string path)
    {
        _lines[path] = (int)item.Start.Line;
        return IsNull(item) ? Wrong(path, ClusterFileMessages.ItemEmpty) : Convert(item, schema, path);
    }

    private JsonObject Map(YamlMappingNode map, JsonNode schema, string path)
    {
        var (json, fields, prefix) = (new JsonObject(), schema["properties"]!.AsObject(), path == "" ? "" : path + ".");
        foreach (var (key, value) in map)
        {
            var name = InputText.Shown((key as YamlScalarNode)?.Value);
            _lines[prefix + name] = (int)key.Start.Line;
            if (fields[name] is not { } field)
            {
                Wrong(prefix + name, Unknown(name, [.. fields.Select(f => f.Key)]));
            }
            else if (!IsNull(value))
            {
                json[name] = Convert(value, field, prefix + name);
            }
        }

        foreach (var missing in Texts(schema["required"]).Where(name => !json.ContainsKey(name)))
        {
            Wrong(prefix + missing, ClusterFileMessages.FieldMissing);
        }

        return json;
    }

    private static Message Unknown(string name, List<string> known) =>
        SecretFields.Contains(name, StringComparer.OrdinalIgnoreCase) ? ClusterFileMessages.SecretInFile
        : InputText.Similar(name, known) is { } similar ? ClusterFileMessages.FieldMisspelled(similar)
        : ClusterFileMessages.FieldUnknown(known);

    private JsonNode? Wrong(string path, Message problem)
    {
        if (_errors.Count < MaxErrors)
        {
            _errors.Add(At(path, problem));
        }

        return null;
    }

    private static bool IsNull(YamlNode node) =>
        node is YamlScalarNode { Style: ScalarStyle.Plain or ScalarStyle.Any, Value: null or "" or "~" or "null" or "Null" or "NULL" };

    private static List<string> Texts(JsonNode? node) =>
        node is JsonArray list ? [.. list.Select(i => i!.ToString())]
        : node is null ? []
        : [node.ToString()];
}
