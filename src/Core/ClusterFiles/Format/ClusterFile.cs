using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>A cluster as users write it down. It knows the line of each field, for errors.</summary>
public sealed class ClusterFile
{
    internal const string ApiVersion = "clusterpanel/v1";

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    };

    private readonly SchemaReader _reader = new();

    /// <summary>Reads a file, and checks it against the schema.</summary>
    /// <exception cref="InvalidInputException">It is invalid. Each error names its line and field.</exception>
    public ClusterFile(string text)
    {
        var root = _reader.Read(text);
        (Name, Spec) = ((string)root["metadata"]!["name"]!, root["spec"].Deserialize<FileSpec>(Json)!);
    }

    /// <summary>The JSON schema, for editors and for the panel itself.</summary>
    public static string Schema { get; } = ReadSchema();

    /// <summary>Name of the cluster.</summary>
    public string Name { get; }

    /// <summary>The secrets that the file names, such as <c>env:HARBOR_PASSWORD</c>.</summary>
    public IReadOnlyList<string> SecretNames =>
        [
            .. (Spec.Registries ?? [])
                .Select(r => r.PasswordFrom)
                .Concat((Spec.Files ?? []).Select(f => f.ContentFrom))
                .Append(Spec.ImageProxy?.PasswordFrom)
                .OfType<string>()
                .Distinct(),
        ];

    internal FileSpec Spec { get; }

    /// <summary>The text of a file.</summary>
    /// <param name="name">Name of the cluster.</param>
    /// <param name="spec">An object whose properties are those of the field <c>spec</c>. Null ones are left out.</param>
    public static string Write(string name, object spec) =>
        YamlOutput.Write(
            Fields(
                new
                {
                    ApiVersion,
                    Kind = "Cluster",
                    Metadata = new { name },
                    spec,
                }
            )
        );

    internal static JsonObject Fields(object value) => JsonSerializer.SerializeToNode(value, Json)!.AsObject();

    internal FieldError At(string path, Message problem) => _reader.At(path, problem);

    internal InvalidInputException Invalid(string path, Message problem) => new([At(path, problem)]);

    /// <summary>Gives the errors of planners their lines. The file's fields have the names of the API's.</summary>
    internal InvalidInputException Locate(InvalidInputException invalid) =>
        new([.. invalid.Errors.Select(e => PathOf(e.Field) is { } path ? At(path, e.Message) : e)]);

    private string? PathOf(string field) =>
        field switch
        {
            "name" => "metadata.name",
            "cron" or "timeZone" => $"spec.backups.{field}",
            "package" or "packages" or "packageId" => Spec.Package is null ? "spec.version" : "spec.package",
            _ => Json.GetTypeInfo<FileSpec>().Properties.Any(p => p.Name == field) ? $"spec.{field}" : null,
        };

    private static string ReadSchema()
    {
        using var reader = new StreamReader(typeof(ClusterFile).Assembly.GetManifestResourceStream("cluster.schema.json")!);
        return reader.ReadToEnd();
    }
}
