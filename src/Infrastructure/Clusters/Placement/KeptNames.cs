using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Every text that outlives its page passes here, so that no cluster can fill the panel's memory or show a secret.</summary>
internal sealed class KeptNames(ClusterSpec spec, Redactor redactor)
{
    private const int BytesOfAnEntry = 64;

    private readonly HashSet<string> _members = [.. spec.Members.Select(m => m.NodeName)];
    private long _bytesLeft = 64 * 1024 * 1024;

    /// <exception cref="FormatException">The reading has kept too much.</exception>
    public string Keep(string? text) =>
        (_bytesLeft -= BytesOfAnEntry + 2L * (text?.Length ?? 0)) >= 0
            ? text ?? ""
            : throw new MalformedException(PlacementMessages.TooLarge);

    /// <summary>The text for users. A member's name must still match, even if a password is part of it.</summary>
    public string Show(string text) => _members.Contains(text) ? text : ApiText.Line(redactor.Clean(text));

    public IReadOnlyList<string> Show(IEnumerable<string> nodes) => [.. nodes.Select(Show).Order(StringComparer.Ordinal)];
}
