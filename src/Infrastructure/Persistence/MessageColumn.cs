using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using Microsoft.EntityFrameworkCore.Storage.ValueConversion;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Stores a message as JSON, in a column that also has <see cref="PlainText"/> of earlier versions.</summary>
internal sealed class MessageColumn() : ValueConverter<Message, string>(message => Write(message), text => Read(text))
{
    private static string Write(Message message)
    {
        var clean = Redactor.OfShapes.Clean(message);
        return clean.Code is not null
            ? JsonColumn<Message>.Write(clean)
            // A host's text must not pass for a message.
            : PlainText.Clean(IsJson(clean.English) ? " " + clean.English : clean.English);
    }

    private static Message Read(string text) => IsJson(text) ? JsonColumn<Message>.Read(text) : text;

    private static bool IsJson(string text) => text.StartsWith("{\"Key\":", StringComparison.Ordinal);
}
