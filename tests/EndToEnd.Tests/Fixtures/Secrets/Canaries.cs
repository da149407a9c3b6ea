using System.Buffers;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Secrets that must only be where they belong, and the forms in which they could leak.</summary>
internal sealed class Canaries
{
    private const int ShortestForm = 10;
    private readonly List<(string Name, IReadOnlyList<string> Forms)> _secrets = [];
    private SearchValues<string>? _any;

    /// <summary>A unique password.</summary>
    public static string NewPassword() =>
        "canary<&>\"" + Convert.ToHexString(System.Security.Cryptography.RandomNumberGenerator.GetBytes(9));

    /// <summary>Every form of every secret, one per line, for grep.</summary>
    public IReadOnlyList<string> Patterns => [.. _secrets.SelectMany(s => s.Forms).Distinct()];

    /// <summary>Adds a secret. A text with several lines counts line by line.</summary>
    public void Add(string name, string value)
    {
        foreach (
            var line in value
                .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .Where(l => !l.StartsWith("-----", StringComparison.Ordinal))
        )
        {
            _secrets.Add((name, [.. Forms(line)]));
        }

        _any = null;
    }

    /// <summary>Adds keys, join tokens and other secrets that a cluster created for itself, from its first master.</summary>
    public async Task AddThoseOfTheClusterAsync(LabHosts lab)
    {
        foreach (var file in (string[])["ca.key", "sa.key", "etcd/ca.key", "front-proxy-ca.key"])
        {
            Add(file, await lab.RunAsync("h1", $"cat /etc/kubernetes/pki/{file}"));
        }

        Add("the admin's key", (await lab.RunAsync("h1", "sed -n 's/^ *client-key-data: //p' /etc/kubernetes/admin.conf")).Trim());
        var tokens = await lab.RunAsync(
            "h1",
            "kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system get secrets "
                + "--field-selector type=bootstrap.kubernetes.io/token -o 'jsonpath={.items[*].data.token-secret}'"
        );
        Assert.NotEmpty(tokens.Trim());
        foreach (var token in tokens.Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            Add("a join token", Encoding.UTF8.GetString(Convert.FromBase64String(token)));
        }
    }

    /// <summary>The names of the secrets in a text.</summary>
    public IEnumerable<string> In(string text)
    {
        // Searches for all of them at once. The keys of a cluster have more than a thousand forms, and most texts contain none.
        _any ??= SearchValues.Create([.. Patterns], StringComparison.Ordinal);
        return text.AsSpan().ContainsAny(_any)
            ? _secrets.Where(s => s.Forms.Any(f => text.Contains(f, StringComparison.Ordinal))).Select(s => s.Name).Distinct()
            : [];
    }

    // Unchanged, as in JSON and HTML, in hexadecimal, and in base64 at every offset of a longer text.
    private static IEnumerable<string> Forms(string secret)
    {
        yield return secret;
        yield return JsonSerializer.Serialize(secret)[1..^1];
        yield return JavaScriptEncoder.UnsafeRelaxedJsonEscaping.Encode(secret);
        yield return HtmlEncoder.Default.Encode(secret);
        yield return Uri.EscapeDataString(secret);
        var bytes = Encoding.UTF8.GetBytes(secret);
        yield return Convert.ToHexStringLower(bytes);
        for (var before = 0; before < 3; before++)
        {
            var whole = Convert.ToBase64String([.. new byte[before], .. bytes]);
            var (first, last) = ((before * 8 + 5) / 6, (before + bytes.Length) * 8 / 6);
            if (last - first >= ShortestForm)
            {
                yield return whole[first..last];
                yield return whole[first..last].Replace('+', '-').Replace('/', '_');
            }
        }
    }
}
