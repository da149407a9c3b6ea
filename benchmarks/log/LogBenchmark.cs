using System.Globalization;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.Benchmarks;

/// <summary>Stores, shows and searches a long log.</summary>
internal static class LogBenchmark
{
    // Arguments: folder with the keys and for the panel's data, number of lines, ports of the SSH servers.
    public static async Task RunAsync(string[] args)
    {
        const int Seconds = 30;
        const int Tries = 20;
        const string Password = "a long enough password";

        // The milliseconds since the page was requested until it shows lines.
        const string FirstScreen = """
            async () => {
              while (!document.querySelector('.log-line:not(.log-head)')) {
                await new Promise(requestAnimationFrame);
              }
              return performance.now();
            }
            """;

        // Searches the log, and returns the milliseconds until the page shows only lines with the text.
        const string Search = """
            async text => {
              const started = performance.now();
              const field = document.querySelector('[aria-label="Search the log"]');
              field.value = text;
              field.dispatchEvent(new Event('change', { bubbles: true }));
              const isShown = () => {
                const lines = [...document.querySelectorAll('.log-line:not(.log-head) > :last-child')];
                return lines.length > 0 && lines.every(l => l.textContent.includes(text));
              };
              while (!isShown()) {
                await new Promise(requestAnimationFrame);
              }
              return performance.now() - started;
            }
            """;

        // The milliseconds from the host until the page shows a line, for each line from now on. The page has only the last lines, but
        // the host prints one every millisecond.
        const string Delays = """
            async last => {
              const delays = [];
              let seen;
              while (!(seen >= last)) {
                await new Promise(requestAnimationFrame);
                const line = [...document.querySelectorAll('.log-line > :last-child')]
                  .map(l => l.textContent.match(/^line (\d+) at (\d+)$/)).filter(m => m).at(-1);
                if (line) {
                  const [, number, printed] = line.map(Number);
                  for (seen ??= number; seen < number; seen++) {
                    delays.push(Date.now() - printed + number - seen - 1);
                  }
                }
              }
              return delays;
            }
            """;

        var (folder, total) = (args[0], int.Parse(args[1], CultureInfo.InvariantCulture));
        var ports = args[2..].Select(p => int.Parse(p, CultureInfo.InvariantCulture)).ToList();

        await using var panel = new PanelProcess(Path.Combine(folder, "panel"), null);
        await panel.StartAsync();
        using var api = new HttpClient();
        await panel.SetUpAsync(api, Password);
        await using var hosts = await LoopbackHosts.AddAsync(folder, ports);

        await EndAsync(await PrintAsync("warm-up", 1, "seq 1000"));
        var used = panel.ProcessorTime;
        var burst = await EndAsync(
            await PrintAsync("burst", ports.Count, $"seq -f 'line %.0f of a burst that nobody reads' {total / ports.Count}")
        );
        used = panel.ProcessorTime - used;
        var took = burst.EndedAt!.Value - await CheckAsync(burst.Id);
        Console.WriteLine(
            $"{total:N0} lines from {ports.Count} hosts: {total / took.TotalSeconds:N0} lines/s, none lost or doubled. "
                + $"The panel needed {used.TotalSeconds:0} s of CPU time and {panel.PeakMemoryMiB} MiB"
        );
        if (Browser.Missing is { } missing)
        {
            Console.WriteLine($"The pages were not measured: {missing}.");
            return;
        }

        await using var browser = await Browser.OpenAsync(panel.Address);
        await browser.SignInAsync(Password);
        await MeasureAsync("first screen", async _ =>
        {
            await browser.Page.GotoAsync($"/deployments/{burst.Id}");
            return await browser.Page.EvaluateAsync<double>(FirstScreen);
        });

        // No line contains the text of the search before it.
        await MeasureAsync("search for one line of each host", i => browser.Page.EvaluateAsync<double>(Search, $"line {i + 1}00 of"));
        await MeasureAsync("search for what many lines contain", i => browser.Page.EvaluateAsync<double>(Search, $"line {(i % 9) + 1}"));

        var stream = await PrintAsync(
            "stream",
            1,
            $$"""
            perl -MTime::HiRes=time,sleep -e '$| = 1; $start = time(); for $n (1 .. {{Seconds * 1000}}) {
              $wait = $start + $n / 1000 - time(); sleep($wait) if $wait > 0; printf "line %d at %d\n", $n, time() * 1000 }'
            """
        );
        await browser.Page.GotoAsync($"/deployments/{stream}");
        Print("from the host to the page", await browser.Page.EvaluateAsync<double[]>(Delays, Seconds * 1000));
        await EndAsync(stream);

        Task<Guid> PrintAsync(string name, int count, string script) =>
            hosts.StartAsync(
                name,
                [
                    hosts.Stage(
                        "print",
                        "run-command",
                        count,
                        new BackgroundCommand("run").Plan("Print lines", script + LoopbackHosts.Release, 10)
                    ),
                ]
            );

        Task<Deployment> EndAsync(Guid id) => hosts.EndAsync(id);

        // Checks that the log has every line once and in order. Returns when the panel received the first one.
        async Task<DateTimeOffset> CheckAsync(Guid id)
        {
            DateTimeOffset? first = null;
            var (last, printed) = (0L, new Dictionary<string, int>());
            while (
                await hosts.Panel.Log.ReadAsync(id, new LogQuery(last, LogQuery.MaxLines), CancellationToken.None) is { Count: > 0 } lines
            )
            {
                foreach (var line in lines)
                {
                    Require(line.Sequence == ++last, line);
                    if (line.Stream == LineSource.Output)
                    {
                        first ??= line.Time;
                        var number = printed[line.Host] = printed.GetValueOrDefault(line.Host) + 1;
                        Require(line.Text == $"line {number} of a burst that nobody reads", line);
                    }
                }
            }

            return printed.Values.Sum() == total
                ? first!.Value
                : throw new InvalidOperationException($"The log has {printed.Values.Sum()} lines.");
        }

        static void Require(bool isRight, LogLine line)
        {
            if (!isRight)
            {
                throw new InvalidOperationException($"A line is missing or doubled before {line}");
            }
        }

        async Task MeasureAsync(string what, Func<int, Task<double>> measure)
        {
            // The first time takes longer, because the panel's code is compiled then.
            await measure(Tries);
            var times = new double[Tries];
            for (var i = 0; i < Tries; i++)
            {
                times[i] = await measure(i);
            }

            Print(what, times);
        }

        static void Print(string what, double[] times)
        {
            Array.Sort(times);
            Console.WriteLine(
                $"{what}: median {times[times.Length / 2]:0} ms, 99th percentile {times[(times.Length * 99 / 100) - 1]:0} ms, "
                    + $"maximum {times[^1]:0} ms"
            );
        }
    }
}
