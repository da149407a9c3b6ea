using System.Text.Json;
using System.Text.Json.Serialization;

namespace ClusterPanel.Core;

/// <summary>
/// Stores a message with its English text, so that it stays readable whatever becomes of its template. A plain text is a JSON string.
/// </summary>
internal sealed class MessageJson : JsonConverter<Message>
{
    /// <summary>True for hashes, which must not change with the wording.</summary>
    public bool OmitsWording { get; init; }

    public override Message? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType == JsonTokenType.String ? reader.GetString()
        : JsonSerializer.Deserialize<Stored>(ref reader, options) is { Text: { } text } stored
            ? new Message(stored.Key, stored.Arguments, text)
        : throw new JsonException();

    public override void Write(Utf8JsonWriter writer, Message value, JsonSerializerOptions options)
    {
        if (value.Code is null)
        {
            writer.WriteStringValue(value.English);
            return;
        }

        JsonSerializer.Serialize(writer, new Stored(value.Key, value.Arguments, OmitsWording ? null : value.English), options);
    }

    private sealed record Stored(string? Key, IReadOnlyList<Message> Arguments, string? Text);
}
