using System.Text.Json;
using ClusterPanel.Core;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Why an archive cannot be used as a package. The message ends a sentence that begins with the archive's name.</summary>
internal sealed class PackageProblemException(Message message) : Exception(message.English), IExplained
{
    public Message Reason => message;

    /// <summary>True for exceptions that the readers of archives and JSON throw if the content is invalid.</summary>
    public static bool IsBadContent(Exception e) =>
        e
            is InvalidDataException
                or JsonException
                or FormatException
                or ArithmeticException
                or ArgumentException
                or InvalidOperationException;
}
