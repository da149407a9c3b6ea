using System.Text.Json;
using System.Text.RegularExpressions;
using ClusterPanel.Core;
using Microsoft.Net.Http.Headers;

namespace ClusterPanel.Web.Api;

/// <summary>
/// Explains why a request could not be read. The framework's messages name types of this program and repeat the input. These name the field
/// and the problem.
/// </summary>
internal static partial class UnreadableRequest
{
    private const string Body = "body";

    /// <summary>True if the request declares another encoding than UTF-8.</summary>
    public static bool HasOtherEncoding(HttpRequest request) =>
        MediaTypeHeaderValue.TryParse(request.ContentType, out var type)
        && type.Charset is { HasValue: true } charset
        && !charset.Equals("utf-8", StringComparison.OrdinalIgnoreCase);

    /// <summary>The field that could not be read, or null if the whole request is invalid (too large, no JSON).</summary>
    public static FieldError? Field(BadHttpRequestException e) =>
        e switch
        {
            { InnerException: JsonException json } => new(FieldOf(json.Path), SentenceOf(json)),
            { StatusCode: StatusCodes.Status400BadRequest } when ParameterPattern().Match(e.Message) is { Success: true } parameter =>
                parameter.Groups[1].Value is Body
                    ? new(Body, ApiMessages.BodyMissing)
                    : new(parameter.Groups[1].Value, ApiMessages.ValueOutOfRange),
            _ => null,
        };

    // Turns "$.masters[0]" into "masters", and "$['$type']" into "$type". Text that cannot be the name of a field is not repeated.
    private static string FieldOf(string? path) =>
        FieldPattern().Match(path ?? "") is { Success: true } field ? field.Groups[1].Value : Body;

    private static Message SentenceOf(JsonException e) =>
        e.Message switch
        {
            var m when m.Contains("could not be mapped to any", StringComparison.Ordinal) => ApiMessages.FieldUnknown,
            var m when m.StartsWith("Duplicate property", StringComparison.Ordinal) => ApiMessages.FieldRepeated,
            var m when m.StartsWith("The JSON value could not be converted", StringComparison.Ordinal) => ApiMessages.ValueNotAllowed,
            _ => ApiMessages.JsonInvalid(e.LineNumber + 1, e.BytePositionInLine + 1),
        };

    [GeneratedRegex(@"^\$(?:\.|\[')([A-Za-z0-9_$-]{1,64})(?:[.\[]|'\]|\z)", RegexOptions.CultureInvariant)]
    private static partial Regex FieldPattern();

    // The message of minimal APIs: Failed to bind parameter "Nullable<int> take" from "x".
    [GeneratedRegex(
        "^(?:Failed to bind|Required|Implicit body inferred for) parameter \"(?:[^\"]* )?(\\w+)\"",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex ParameterPattern();
}
