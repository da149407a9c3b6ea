using System.Text.Json;
using ClusterPanel.Core;

namespace ClusterPanel.Builder.Sources;

/// <summary>An error as the OCI distribution specification has it. A mirror explains there that its allow-list lacks an image.</summary>
internal sealed record RegistryError(string? Message)
{
    private const int MaxBytesRead = 8192;
    private const int LongestQuote = 300;

    /// <summary>The first message in a response as one line of plain text, or null if it has none.</summary>
    public static async Task<string?> ReadAsync(HttpContent content, CancellationToken cancellationToken)
    {
        var bytes = new byte[MaxBytesRead];
        var body = await content.ReadAsStreamAsync(cancellationToken);
        var count = await body.ReadAtLeastAsync(bytes, bytes.Length, throwOnEndOfStream: false, cancellationToken);
        try
        {
            var errors = JsonSerializer.Deserialize<Answer>(bytes.AsSpan(0, count), JsonSerializerOptions.Web)?.Errors ?? [];
            return errors.Select(e => Line(e?.Message ?? "")).FirstOrDefault(line => line.Length > 0);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static string Line(string text) =>
        string.Concat(text.EnumerateRunes().Take(LongestQuote).Select(r => r.ToString()).Select(c => InputText.IsPlain(c) ? c : " "))
            .Trim();

    private sealed record Answer(RegistryError?[]? Errors);
}
