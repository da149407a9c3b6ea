using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.Benchmarks;

/// <summary>Reads facts and runs preflight on many hosts.</summary>
internal static class FactsBenchmark
{
    // Arguments: folder with the keys and for the panel's data, process IDs of the SSH servers, path of the package, numbers of hosts.
    public static async Task RunAsync(string[] args)
    {
        const int Listed = 1000;

        // The SSH server at this port knows only X25519.
        const int ClassicPort = 2022;
        const int Turns = 100;
        const string Password = "a long enough password";

        // Clicks a button, and returns the milliseconds until the page shows the text.
        const string TurnPage = """
            async ([button, text]) => {
              const started = performance.now();
              [...document.querySelectorAll('nav button')].find(b => b.textContent.trim() === button).click();
              while (![...document.querySelectorAll('nav [role=status]')].some(s => s.textContent.trim() === text)) {
                await new Promise(requestAnimationFrame);
              }
              return performance.now() - started;
            }
            """;

        var (folder, servers, package) = (args[0], args[1].Split(' '), args[2]);
        var counts = args[3..].Select(c => int.Parse(c, CultureInfo.InvariantCulture)).ToList();
        var limit = TimeSpan.FromMinutes(30);

        // Preflight reads as many hosts at once.
        var width = new ParallelOptions { MaxDegreeOfParallelism = 50 };

        await using var panel = new PanelProcess(Path.Combine(folder, "panel"), null);
        await panel.StartAsync();
        using var api = new HttpClient { BaseAddress = new Uri($"{panel.Address}/api/v1/"), Timeout = limit };
        await panel.SetUpAsync(api, Password);
        var (all, packageId) = await SeedAsync();
        var (hosts, classic) = (all.Where(h => h.Port != ClassicPort).ToList(), all.Where(h => h.Port == ClassicPort).ToList());

        // The first requests take longer, because the panel's code is compiled then.
        await FactsAsync(hosts.Take(20));
        await FactsAsync(classic.Take(20));
        Console.WriteLine(
            "{0,-6} {1,-18} {2,8} {3,6} {4,12} {5,11} {6,15}",
            "hosts",
            "what",
            "s",
            "ratio",
            "panel's CPU",
            "host's CPU",
            "panel's memory"
        );
        foreach (var count in counts)
        {
            var plain = await MeasureAsync("plain logins", count, PlainLoginsAsync, null);
            await MeasureAsync("facts", count, n => FactsAsync(hosts.Take(n)), plain);
            await MeasureAsync("facts with X25519", count, n => FactsAsync(classic.Take(n)), plain);
            await MeasureAsync("preflight", count, PreflightAsync, plain);
        }

        Console.WriteLine(Browser.Missing is { } missing ? $"The list of hosts was not measured: {missing}." : await PagesAsync());

        static string Address(int number) => $"127.1.{number / 250}.{(number % 250) + 1}";

        async Task<(IReadOnlyList<Host> Hosts, Guid PackageId)> SeedAsync()
        {
            var none = CancellationToken.None;
            await using var backend = await PanelBackend.OpenAsync(Path.Combine(folder, "panel"), null);
            var secrets = new CredentialSecrets { PrivateKey = await File.ReadAllTextAsync(Path.Combine(folder, "client")) };
            var credential = await backend.Credentials.AddAsync("root", "root", CredentialKind.PrivateKey, secrets, null, none);
            var listed = Enumerable.Range(1, Math.Max(Listed, counts.Max())).Select(i => new NewHost($"h{i}", Address(i)));
            var again = Enumerable.Range(1, counts.Max()).Select(i => new NewHost($"classic{i}", Address(i), ClassicPort));
            var added = await backend.Hosts.AddAsync([.. listed, .. again], credential.Id, null, none);
            await backend.Hosts.ApproveKnownAsync(await File.ReadAllTextAsync(Path.Combine(folder, "known_hosts")), null, none);
            return (added, (await backend.Packages.RegisterAsync(package, none)).Id);
        }

        // Prints seconds, their ratio to those of the plain logins, CPU seconds for each host, and the panel's maximum memory in MiB.
        async Task<TimeSpan> MeasureAsync(string what, int count, Func<int, Task> run, TimeSpan? plain)
        {
            await SessionsEndAsync();
            var (panelBefore, hostBefore, started) = (panel.ProcessorTime, HostSeconds(), Stopwatch.GetTimestamp());
            await run(count);
            var took = Stopwatch.GetElapsedTime(started);
            var panelSeconds = (panel.ProcessorTime - panelBefore).TotalSeconds;
            await SessionsEndAsync();
            Console.WriteLine(
                "{0,-6} {1,-18} {2,8:0.0} {3,6:0.00} {4,12:0.000} {5,11:0.000} {6,15}",
                count,
                what,
                took.TotalSeconds,
                took / (plain ?? took),
                panelSeconds / count,
                (HostSeconds() - hostBefore) / count,
                panel.PeakMemoryMiB
            );
            return took;
        }

        // The panel keeps connections for some seconds. Their CPU time counts when they end.
        Task SessionsEndAsync() =>
            Poll.UntilAsync(
                async () => (await Shell.TryAsync("pgrep", ["-P", string.Join(',', servers)], limit)).Code != 0,
                "the end of all SSH sessions",
                limit
            );

        // Of the SSH servers and everything that they started, see proc_pid_stat(5): utime, stime, cutime, cstime.
        double HostSeconds() =>
            servers
                .SelectMany(s => File.ReadAllText($"/proc/{s}/stat").Split(' ')[13..17])
                .Sum(t => long.Parse(t, CultureInfo.InvariantCulture)) / 100.0;

        Task PlainLoginsAsync(int count) =>
            Shell.RunAsync(
                "xargs",
                [
                    "-P",
                    $"{width.MaxDegreeOfParallelism}",
                    "-I",
                    "{}",
                    "ssh",
                    "-F",
                    "/dev/null",
                    "-i",
                    Path.Combine(folder, "client"),
                    "-o",
                    $"UserKnownHostsFile={Path.Combine(folder, "known_hosts")}",
                    "-o",
                    "BatchMode=yes",
                    "root@{}",
                    "true",
                ],
                limit,
                string.Join('\n', Enumerable.Range(1, count).Select(Address))
            );

        Task FactsAsync(IEnumerable<Host> of) => Parallel.ForEachAsync(of, width, async (host, stop) =>
            {
                using var answer = await api.PostAsync($"hosts/{host.Id}/probe", null, stop);
                var read = await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>(stop);
                if (read.GetProperty("operatingSystem").ValueKind != JsonValueKind.String)
                {
                    throw new InvalidOperationException($"The panel could not read the facts: {read}");
                }
            });

        async Task PreflightAsync(int count)
        {
            string[] masters = ["h[1-3]"];
            string[] workers = [$"h[4-{count}]"];
            using var answer = await api.PostAsJsonAsync(
                "clusters/preflight",
                new
                {
                    name = "first",
                    package = packageId,
                    masters,
                    workers,
                }
            );
            answer.EnsureSuccessStatusCode();
        }

        async Task<string> PagesAsync()
        {
            await using var browser = await Browser.OpenAsync(panel.Address);
            await browser.SignInAsync(Password);
            await browser.Page.GotoAsync("/hosts");
            await Assertions.Expect(browser.Button("Next")).ToBeEnabledAsync();
            var times = new List<double>();
            for (var i = 0; i < Turns; i++)
            {
                string[] turn = i % 2 == 0 ? ["Next", $"21–40 of {all.Count}"] : ["Previous", $"1–20 of {all.Count}"];
                times.Add(await browser.Page.EvaluateAsync<double>(TurnPage, turn));
            }

            times.Sort();
            return $"A page of the list of {all.Count} hosts: median {times[Turns / 2]:0} ms, "
                + $"95th percentile {times[Turns * 95 / 100 - 1]:0} ms";
        }
    }
}
