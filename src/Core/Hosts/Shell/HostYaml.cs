using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace ClusterPanel.Core.Hosts;

/// <summary>Parses YAML from hosts as a stream of events. This needs no recursion and does not follow aliases.</summary>
public static class HostYaml
{
    // Far more than kubeadm's files have.
    private const int MaxDepth = 32;

    /// <summary>The events in their order, parsed during enumeration.</summary>
    /// <param name="text">The YAML text. If it is invalid, YamlDotNet throws exceptions of several types.</param>
    /// <exception cref="FormatException">The YAML is nested too deeply.</exception>
    public static IEnumerable<ParsingEvent> Parts(string text)
    {
        var parser = new Parser(new StringReader(text));
        var depth = 0;
        while (parser.MoveNext() && parser.Current is { } parsingEvent)
        {
            depth += parsingEvent.NestingIncrease;
            if (depth > MaxDepth)
            {
                throw new MalformedException(HostsMessages.YamlTooDeep);
            }

            yield return parsingEvent;
        }
    }
}
