using System.Collections.Concurrent;
using System.Globalization;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Web.Tests.Fakes;

/// <summary>Hosts that respond to the key exchange, to the facts script, and to the check for leftovers of a cluster.</summary>
public sealed class SampleSessions : FakeSessions
{
    private readonly TimeProvider _time;

    public SampleSessions(TimeProvider time)
    {
        _time = time;
        OnReadKey = (address, _) =>
        {
            Reach(address, address);
            return KeyOf(address);
        };
        OnOpen = host => Reach(host.Name, host.Address);
        Respond = (host, command, _) => Task.FromResult(Ok(Answer(host, command)));

        // No program listens on this port.
        OnForward = (_, _, _) => new FakeForward(1);
    }

    /// <summary>Additional lines of a host's facts, by address. They come first, because the first value of a key counts.</summary>
    public ConcurrentDictionary<string, string> Extra { get; } = new();

    /// <summary>Addresses of unreachable hosts.</summary>
    public ConcurrentDictionary<string, bool> Unreachable { get; } = new();

    /// <summary>Leftovers of a cluster by address, one per line.</summary>
    public ConcurrentDictionary<string, string> Left { get; } = new();

    /// <summary>The states of the masters' addresses in the load balancers: lines of its state, for every worker.</summary>
    public string? Balancer { get; set; }

    /// <summary>The certificates of every node.</summary>
    public string Certificates { get; set; } = "";

    /// <summary>The response of a master's etcd: three healthy members, unless the test sets another one.</summary>
    public string Etcd { get; set; } =
        $$"""
            {"members":[{{string.Join(
                ',',
                Masters.Select(n =>
                    $$"""{"ID":{{n}},"name":"master{{n}}","peerURLs":["https://10.0.0.1{{n}}:2380"],"clientURLs":["https://10.0.0.1{{n}}:2379"]}"""
                )
            )}}]}
            health
            [{{string.Join(',', Masters.Select(n => $$"""{"endpoint":"https://10.0.0.1{{n}}:2379","health":true}"""))}}]
            status

            """;

    private static IEnumerable<int> Masters => Enumerable.Range(1, 3);

    public static HostKey KeyOf(string address) =>
        new(
            "ssh-ed25519",
            "SHA256:"
                + Convert
                    .ToBase64String(System.Security.Cryptography.SHA256.HashData(System.Text.Encoding.UTF8.GetBytes(address)))
                    .TrimEnd('=')
        );

    private string Answer(Host host, HostCommand command) =>
        command switch
        {
            { Summary.English: "Read the host's facts" } => Facts(host),
            { Summary.English: "Check how the host's network suits the cluster" } => "end ok\n",
            { Summary.English: "Ask an API server whether it is ready" } => "api 200\netcd 200\n",
            { Summary.English: "Read etcd's members" } => Etcd,
            { Summary.English: "Read the node's certificates" } => Certificates,
            { Summary.English: "Read the node's state" } when Balancer is { } balancer => balancer,
            _ => Left.GetValueOrDefault(host.Address, "clean\n"),
        };

    private void Reach(string name, string address)
    {
        if (Unreachable.ContainsKey(address))
        {
            throw new HostUnreachableException(name, $"{address} does not respond. Check the address and that the host is on.");
        }
    }

    private string Facts(Host host)
    {
        var seconds = _time.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0;
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{Extra.GetValueOrDefault(host.Address)}\ntime {seconds}\n{SampleFacts.Of(host.Name, host.Address)}"
        );
    }
}
