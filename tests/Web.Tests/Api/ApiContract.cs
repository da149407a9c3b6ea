using System.Text.Json;

namespace ClusterPanel.Web.Tests.Api;

/// <summary>An OpenAPI document as one line for each route, parameter and field.</summary>
internal sealed class ApiContract(JsonElement document)
{
    public IEnumerable<string> Lines() =>
        document
            .GetProperty("paths")
            .EnumerateObject()
            .OrderBy(p => p.Name, StringComparer.Ordinal)
            .SelectMany(path =>
                path.Value.EnumerateObject()
                    .Where(o => o.Value.ValueKind == JsonValueKind.Object && o.Value.TryGetProperty("responses", out _))
                    .SelectMany(operation => Operation($"{operation.Name.ToUpperInvariant()} {path.Name}", operation.Value))
            );

    /// <summary>The same with a line for each value of an enumeration, so that a new value changes no line.</summary>
    public IEnumerable<string> Promises() =>
        Lines()
            .SelectMany(line =>
                line.TrimEnd(')').Split(" (") is [var field, var values]
                    ? values.Split(", ").Select(value => $"{field} = {value}").Prepend(field)
                    : [line]
            );

    private IEnumerable<string> Operation(string name, JsonElement operation)
    {
        yield return name;
        if (operation.TryGetProperty("parameters", out var parameters))
        {
            foreach (var parameter in parameters.EnumerateArray().Select(Resolve))
            {
                var (place, field) = (parameter.GetProperty("in").GetString(), parameter.GetProperty("name").GetString());
                yield return $"{name} {place} {field}: {Type(parameter.GetProperty("schema"))}";
            }
        }

        if (operation.TryGetProperty("requestBody", out var body))
        {
            foreach (var line in Content(Resolve(body)).Order(StringComparer.Ordinal))
            {
                yield return $"{name} takes {line}";
            }
        }

        foreach (var response in operation.GetProperty("responses").EnumerateObject())
        {
            foreach (var line in Content(Resolve(response.Value)).Order(StringComparer.Ordinal).DefaultIfEmpty("nothing"))
            {
                yield return $"{name} {response.Name} {line}";
            }
        }
    }

    private IEnumerable<string> Content(JsonElement element) =>
        element.TryGetProperty("content", out var content)
            ? content
                .EnumerateObject()
                .Where(c => c.Value.TryGetProperty("schema", out _))
                .SelectMany(c => Fields("", c.Value.GetProperty("schema"), []))
                .Distinct()
            : [];

    private IEnumerable<string> Fields(string path, JsonElement schema, IReadOnlyList<string> within)
    {
        var reference = schema.TryGetProperty("$ref", out var r) ? r.GetString()! : null;
        schema = Resolve(schema);
        if (reference is not null && within.Contains(reference))
        {
            return [$"{path}: as above"];
        }

        IReadOnlyList<string> inside = reference is null ? within : [.. within, reference];
        if (schema.TryGetProperty("properties", out var properties))
        {
            return properties.EnumerateObject().SelectMany(p => Fields($"{path}.{p.Name}", p.Value, inside));
        }

        if (schema.TryGetProperty("items", out var items))
        {
            return Fields($"{path}[]", items, inside);
        }

        foreach (var choice in new[] { "oneOf", "anyOf", "allOf" })
        {
            if (schema.TryGetProperty(choice, out var choices))
            {
                return choices.EnumerateArray().Where(c => Type(c) != "null").SelectMany(c => Fields(path, c, inside));
            }
        }

        return [$"{path}: {Type(schema)}"];
    }

    private string Type(JsonElement schema)
    {
        schema = Resolve(schema);
        var type = schema.TryGetProperty("type", out var t)
            ? t.ValueKind == JsonValueKind.Array
                ? string.Join('|', t.EnumerateArray().Select(e => e.GetString()))
                : t.GetString()!
            : "any";
        var values = schema.TryGetProperty("enum", out var all)
            ? $" ({string.Join(", ", all.EnumerateArray().Select(e => e.ToString()))})"
            : "";
        return type + values;
    }

    private JsonElement Resolve(JsonElement element)
    {
        while (element.TryGetProperty("$ref", out var reference))
        {
            var target = document;
            foreach (var part in reference.GetString()![2..].Split('/'))
            {
                target = target.GetProperty(part);
            }

            element = target;
        }

        return element;
    }
}
