using System.Text.RegularExpressions;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Edits;

/// <summary>Puts what hosts have into short lines without secrets.</summary>
internal static partial class ShownValues
{
    private const int MaxLength = 400;

    /// <summary>An edit, from its places.</summary>
    public static HandEdit Describe(IReadOnlyList<Difference> same)
    {
        var edit = same[0];
        List<string> nodes = [.. same.Select(d => d.Node?.NodeName).OfType<string>()];
        var some = string.Join(", ", nodes.Take(5)) + (nodes.Count > 5 ? ", …" : "");
        var (where, field) = (nodes.Count == 0 ? edit.Target : $"{edit.Target} ({some})", Plain(edit.Field, edit.Redactor));
        var (expected, actual) = (Value(edit, edit.Expected), Value(edit, edit.Actual));
        var text =
            edit.Target == Difference.Manifests ? EditMessages.Stray(where, field)
            : edit.Target == Difference.File ? EditMessages.OtherContent(where, field)
            : edit.IsDeletedManifest ? EditMessages.ManifestDeleted(where)
            : edit.Path.Count == 0 && actual is null ? EditMessages.Deleted(expected ?? where)
            : actual is null ? EditMessages.Removed(where, field, expected ?? "")
            : expected is null ? EditMessages.Added(where, field, actual)
            : EditMessages.Edit(where, field, actual, expected);
        return new(edit.Id, edit.Target, field, text)
        {
            Expected = expected,
            Actual = actual,
            Nodes = nodes,
        };
    }

    /// <summary>True if a value looks like a secret, or has the name of one.</summary>
    public static bool HasSecret(string name, ConfigurationNode? node, Redactor redactor) =>
        node switch
        {
            { Fields: { } fields } => fields.Any(f =>
                HasSecret(f.Key == "value" ? node.Find("name")?.Value ?? "" : f.Key, f.Value, redactor)
            ),
            // In a command, a value can follow its flag.
            { Items: { } items } => items
                .Index()
                .Any(i => HasSecret(items.ElementAtOrDefault(i.Index - 1)?.Value is ['-', ..] flag ? flag : name, i.Item, redactor)),
            { Value: { } value } => redactor.Clean(value) != value
                || IsSecret(name, value)
                || value.Split(',', ' ', '&').Any(word => word.Split('=', 2) is [var key, var rest] && IsSecret(key, rest)),
            _ => false,
        };

    public static string Plain(string text, Redactor redactor)
    {
        var runes = redactor.Clean(text).EnumerateRunes().Select(r => r.ToString());
        return string.Concat(runes.Take(MaxLength).Select(r => InputText.IsPlain(r) ? r : " ")) + (text.Length > MaxLength ? "…" : "");
    }

    private static bool IsSecret(string name, string value) => SecretName().IsMatch(name) && !Harmless().IsMatch(value);

    private static string? Value(Difference edit, ConfigurationNode? node) =>
        node is null or { IsNull: true } ? null
        : edit.Target == Difference.Manifests ? Plain(edit.Key, edit.Redactor)
        : edit.Target == Difference.File || HasSecret(edit.Field, node, edit.Redactor) ? Redactor.Mask
        : Plain(Line(edit.IsFlag && node.Items is [var only] ? only : node), edit.Redactor);

    private static string Line(ConfigurationNode node) =>
        node.Fields is { } fields ? $"{{{string.Join(", ", fields.Select(f => $"{f.Key}: {Line(f.Value)}"))}}}"
        : node.Items is { } items ? $"[{string.Join(", ", items.Select(Line))}]"
        : node.Value is { Length: > 0 } value ? value
        : "\"\"";

    [GeneratedRegex(
        @"(?:pass(?:word|wd|phrase)|_pass|pwd|secret|token|credentials?|authorization|(?:api|access|secret|private|[-_])key)\z|URLHeader"
            + @"|(?-i:SECRET|TOKEN|PASSW|(?:\b|_)(?:PIN|DSN)\z)",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex SecretName();

    // A key in base64 can start with a slash too.
    [GeneratedRegex(@"^(?:|true|false|/[a-z0-9_.-]+/[\w./,:*-]+)\z", RegexOptions.CultureInvariant)]
    private static partial Regex Harmless();
}
