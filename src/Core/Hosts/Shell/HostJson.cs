using System.Text.Json;

namespace ClusterPanel.Core.Hosts;

/// <summary>
/// A value in the JSON of a program on a host. These programs are written in Go, which omits empty values or writes null for them. A
/// missing value is therefore an empty text, an empty list, 0 or false, unless it is <see cref="Required"/>.
/// </summary>
public readonly struct HostJson
{
    // With duplicate keys, the value would depend on the parser.
    private static readonly JsonDocumentOptions Options = new() { MaxDepth = 32, AllowDuplicateProperties = false };

    private readonly JsonElement _element;
    private readonly Message _name;

    private HostJson(JsonElement element, Message name) => (_element, _name) = (element, name);

    /// <summary>False for null and for a missing value.</summary>
    public bool IsThere => _element.ValueKind is not (JsonValueKind.Undefined or JsonValueKind.Null);

    /// <summary>A property of an object.</summary>
    /// <exception cref="FormatException">The value is not an object.</exception>
    public HostJson this[string name] =>
        !IsThere ? new HostJson(default, name)
        : Is(JsonValueKind.Object).TryGetProperty(name, out var member) ? new HostJson(member, name)
        : new HostJson(default, name);

    /// <summary>Parses a text.</summary>
    /// <param name="json">The JSON text.</param>
    /// <param name="read">Creates the result. It must not be lazy, because the document is disposed afterwards.</param>
    /// <exception cref="FormatException">
    /// The text is not JSON, or a value has another type than <paramref name="read"/> expects.
    /// </exception>
    public static T Read<T>(string json, Func<HostJson, T> read)
    {
        try
        {
            using var document = JsonDocument.Parse(json, Options);
            return read(new HostJson(document.RootElement, HostsMessages.JsonRoot));
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            // An escaped unpaired surrogate causes an InvalidOperationException.
            throw new MalformedException(HostsMessages.JsonInvalid, e);
        }
    }

    /// <summary>Returns the same value, which must exist.</summary>
    /// <exception cref="FormatException">The value is missing.</exception>
    public HostJson Required() => IsThere ? this : throw new MalformedException(HostsMessages.FieldMissing(_name));

    /// <summary>The items of a list.</summary>
    /// <exception cref="FormatException">The value is not a list, or has more than <paramref name="max"/> items.</exception>
    public IEnumerable<HostJson> Items(int max)
    {
        if (!IsThere)
        {
            return [];
        }

        var (list, name) = (Is(JsonValueKind.Array), _name);
        return list.GetArrayLength() <= max
            ? list.EnumerateArray().Select(e => new HostJson(e, HostsMessages.JsonItem(name)))
            : throw new MalformedException(HostsMessages.FieldHasTooManyItems(name, max));
    }

    /// <summary>The value as text.</summary>
    /// <exception cref="FormatException">
    /// The value is not text, has more than <paramref name="max"/> characters, or has hidden ones.
    /// </exception>
    public string Text(int max = 253) => IsThere ? HostAnswer.Text(_name, Is(JsonValueKind.String).GetString()!, max) : "";

    /// <summary>The value as an integer that is not negative.</summary>
    /// <exception cref="FormatException">The value is not such an integer, or is greater than <paramref name="max"/>.</exception>
    public ulong Number(ulong max = ulong.MaxValue) =>
        !IsThere ? 0
        : _element.ValueKind == JsonValueKind.Number && _element.TryGetUInt64(out var number) && number <= max ? number
        : throw new MalformedException(HostsMessages.FieldOutOfRange(_name, 0, max));

    /// <summary>The value as true or false.</summary>
    /// <exception cref="FormatException">The value has another type.</exception>
    public bool Flag() => IsThere && (_element.ValueKind == JsonValueKind.True || Is(JsonValueKind.False).ValueKind == JsonValueKind.True);

    private JsonElement Is(JsonValueKind kind) =>
        _element.ValueKind == kind ? _element : throw new MalformedException(HostsMessages.FieldHasOtherType(_name, kind));
}
