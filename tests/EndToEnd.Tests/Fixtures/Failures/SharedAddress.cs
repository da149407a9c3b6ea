using System.Globalization;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>A floating IP as a client outside the cluster sees it.</summary>
/// <param name="lab">The hosts.</param>
/// <param name="number">The last number of the address.</param>
/// <param name="url">What the client requests, with ADDRESS in its place.</param>
internal sealed class SharedAddress(LabHosts lab, int number, string url = "https://ADDRESS:6443/version")
{
    private const int Rounds = 5;

    private static readonly string Client = Path.Combine(Repository.Root, "lab", "requests");
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);

    public string Address { get; } = $"{lab.Hosts[0].Address[..^2]}{number}";

    public async Task<string> HolderAsync(params string[] among) => Assert.Single(await HoldersAsync(among));

    public async Task<List<string>> HoldersAsync(params string[] among)
    {
        var have = await Task.WhenAll(among.Select(h => lab.TryAsync(h, $"ip -o addr show to {Address} | grep -q inet")));
        return [.. among.Where((_, i) => have[i])];
    }

    /// <summary>Lets the holder fail five times in each of four ways, and returns the ways whose median exceeds three seconds.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="user">Its log gets all figures.</param>
    /// <param name="nodes">The nodes that share the address.</param>
    /// <param name="unit">The unit of their keepalived.</param>
    /// <param name="program">The process behind the address.</param>
    /// <param name="isReady">A script that succeeds on a node that could hold it.</param>
    public async Task<List<string>> SlowMovesAsync(
        Scenario scenario,
        Doctor user,
        string[] nodes,
        string unit,
        string program,
        string isReady
    )
    {
        (string What, Func<string, Task> Begin, Func<string, Task> End)[] faults =
        [
            ("its keepalived is killed", h => lab.RunAsync(h, "pkill -KILL -x keepalived"), _ => Task.CompletedTask),
            ($"its {program} freezes", h => lab.RunAsync(h, $"pkill -STOP {program}"), h => lab.TryAsync(h, $"pkill -CONT {program}")),
            ("it is cut off", h => lab.DoAsync("cut", h), h => lab.DoAsync("reconnect", h)),
            ("it loses power", h => lab.DoAsync("kill", h), h => lab.DoAsync("start", h)),
        ];
        List<string> slow = [];
        foreach (var (what, begin, end) in faults)
        {
            List<double> gaps = [];
            for (var round = 0; round < Rounds; round++)
            {
                var old = await HolderAsync(nodes);
                gaps.Add(await LongestGapAsync(() => begin(old), after: 6));
                var next = await HolderAsync([.. nodes.Except([old])]);
                await end(old);
                await scenario.UntilHostAsync(old, $"journalctl -u {unit} | grep Entering | tail -n 1 | grep BACKUP", Limit);
                await Task.WhenAll(nodes.Select(n => scenario.UntilHostAsync(n, isReady, Limit)));
                Assert.Equal(next, await HolderAsync(nodes));
            }

            var figures = $"{what}: {string.Join(", ", gaps.Order().Select(g => $"{g:0.0}"))} s";
            await user.NoteAsync(figures);
            slow.AddRange(gaps.Order().ElementAt(Rounds / 2) > 3 ? [figures] : []);
        }

        return slow;
    }

    /// <summary>The longest time in which no request that began was answered, from before the action until some seconds after it.</summary>
    public async Task<double> LongestGapAsync(Func<Task> action, int after)
    {
        var times = await AnsweredAsync(action, after);
        return times.Zip(times.Skip(1), (a, b) => b - a).Max();
    }

    /// <summary>When the requests began that were answered, ten a second if all are. The last time is the end.</summary>
    public async Task<List<double>> AnsweredAsync(Func<Task> action, int after)
    {
        var answers = Path.GetTempFileName();
        var client = Shell.RunAsync(
            Path.Combine(Repository.Root, "lab", "hosts"),
            ["outside", Client, url.Replace("ADDRESS", Address, StringComparison.Ordinal), answers],
            TimeSpan.FromHours(1)
        );
        try
        {
            await Poll.UntilAsync(() => Task.FromResult(new FileInfo(answers).Length > 0), "the first answer", TimeSpan.FromMinutes(1));
            await action();
            var end = LabApplication.Now + after;
            await Poll.UntilAsync(() => Task.FromResult(LabApplication.Now > end + 1), "the last request", Limit);
            return [.. File.ReadLines(answers).Select(l => double.Parse(l, CultureInfo.InvariantCulture)).Append(end).Order()];
        }
        finally
        {
            await File.WriteAllTextAsync($"{answers}.stop", "", CancellationToken.None);
            await client;
            Array.ForEach([answers, $"{answers}.stop"], File.Delete);
        }
    }
}
