using System.Text.RegularExpressions;

namespace ClusterPanel.Core;

/// <summary>
/// What people call hosts: by their Nodes, or else by their hostnames. Plans, logs and the API have the names of the inventory, because
/// programs depend on them.
/// </summary>
public sealed partial class ShownNames
{
    private static readonly AsyncLocal<Func<ShownNames>?> Source = new();

    private readonly Dictionary<string, string> _shown;

    /// <summary>Keeps only the names that nothing else has. A host chooses its hostname, and must not pass for another one.</summary>
    /// <param name="hosts">The name and address of each host in the inventory, and what it should be called.</param>
    /// <param name="clusters">The names of the clusters.</param>
    public ShownNames(IReadOnlyList<(string Name, string Address, string Shown)> hosts, IEnumerable<string> clusters)
    {
        var owners = hosts
            .SelectMany(h => new[] { h.Name, h.Address, h.Shown }, (host, name) => (Name: name, Owner: host.Name))
            .ToLookup(c => c.Name, c => c.Owner, StringComparer.OrdinalIgnoreCase);
        var otherWords = clusters.ToHashSet();
        _shown = hosts
            .Where(h => h.Shown != h.Name && owners[h.Shown].Concat(owners[h.Name]).All(owner => owner == h.Name))
            // A text does not tell whether it means the host, or a cluster, a number or an address.
            .Where(h => !otherWords.Contains(h.Name) && h.Name.Any(char.IsLetter))
            .ToDictionary(h => h.Name, h => h.Shown);
    }

    /// <summary>Leaves every name as it is.</summary>
    public static ShownNames None { get; } = new([], []);

    /// <summary>The names on the page that is being rendered.</summary>
    public static ShownNames Current => Source.Value?.Invoke() ?? None;

    /// <summary>Sets where <see cref="Current"/> comes from. That flows with the request, like the language.</summary>
    public static void Use(Func<ShownNames> source) => Source.Value = source;

    /// <summary>What people call the host with this name in the inventory.</summary>
    public string Of(string name) => _shown.GetValueOrDefault(name, name);

    /// <summary>The inventory's name of a host that the user has named.</summary>
    public string InInventory(string name) => _shown.FirstOrDefault(n => n.Value == name).Key ?? name;

    /// <summary>For a finished text. Only names with a digit change, because another one can be a word of the sentence.</summary>
    public string In(string text) => Replace(text, word => word.Any(char.IsDigit) ? Of(word) : word);

    /// <summary>Changes the names in a message's arguments, and never a word of its template.</summary>
    internal Message In(Message message)
    {
        if (_shown.Count == 0)
        {
            return message;
        }

        Message[] arguments = [.. message.Arguments.Select(a => a.Code is null ? Replace(a.English, Of) : In(a))];
        var english =
            arguments is [] ? In(message.Key is null ? Of(message.English) : message.English)
            : arguments.SequenceEqual(message.Arguments) ? message.English
            : message.Key is null ? string.Concat(arguments.Select(a => a.English))
            : MessageCatalog.InEnglish(message.Key, arguments) ?? In(message.English);
        return new(message.Key, arguments, english);
    }

    private string Replace(string text, Func<string, string> replace) =>
        _shown.Count == 0 ? text : Word().Replace(text, word => replace(word.Value));

    // The name of a risk, a file or a unit can contain a host's, and must stay as it is. So must a hostname, which messages quote.
    [GeneratedRegex(@"--accept '[^']*'|(?<![\w./=""-])\w[\w-]*(?:\.[\w-]+)*", RegexOptions.CultureInvariant)]
    private static partial Regex Word();
}
