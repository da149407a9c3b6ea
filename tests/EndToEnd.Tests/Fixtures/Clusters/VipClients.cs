using System.Globalization;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>
/// Clients on a worker that send requests to the API server through the virtual IP: several a second, each with a new connection and a
/// timeout of a second, and a watch with a permanent connection.
/// </summary>
internal sealed class VipClients
{
    /// <summary>Arguments of curl for requests as the cluster's administrator, where the clients run.</summary>
    public const string Admin =
        $"--noproxy '*' --cacert /etc/clusterpanel/ca.crt --cert {Folder}/client-certificate-data --key {Folder}/client-key-data";

    private const string Folder = "/root/vip-clients";
    private const string Answered = "200/0";

    // If curl gave up a request later than this after its start, curl itself did not run in time, because the machine stalled.
    private const double Patience = 1;
    private const double StoodStill = Patience + 0.05;
    private readonly Func<string, Task<string>> _worker;
    private readonly Func<string, Task<string>> _beat;
    private readonly int _perSecond;
    private readonly List<(string Name, double Begin)> _phases = [];

    private VipClients(Func<string, Task<string>> worker, Func<string, Task<string>> beat, int perSecond) =>
        (_worker, _beat, _perSecond) = (worker, beat, perSecond);

    /// <summary>The measurements between two marks; times in seconds.</summary>
    /// <param name="Name">Name of the phase.</param>
    /// <param name="Requests">How many requests started in it.</param>
    /// <param name="Failed">How many of them failed.</param>
    /// <param name="Stalled">How many of the failed ones were due to a stalled client.</param>
    /// <param name="Answers">
    /// The responses to the failed ones: status codes, 000 for no response; how curl ended (7: refused, 28: timeout); how far it was; which
    /// checks failed, and on which master.
    /// </param>
    /// <param name="Failing">From the start of the first failed request to the end of the last.</param>
    /// <param name="Gap">The longest time without a successful request, beyond the schedule.</param>
    /// <param name="WatchClosed">How often the connection of the watch ended.</param>
    /// <param name="WatchGap">The longest time in which the watch received nothing. There is an event every second.</param>
    public sealed record Phase(
        string Name,
        int Requests,
        int Failed,
        int Stalled,
        string Answers,
        double Failing,
        double Gap,
        int WatchClosed,
        double WatchGap
    );

    // A line of a client: the start, the duration, the result and how far the request was then. For a failed one, also the failed checks
    // and the master.
    private sealed record Seen(double At, double For, string Word, string Stage);

    /// <summary>Starts on a lab host. The watching client uses the admin certificate of that master.</summary>
    public static Task<VipClients> StartAsync(LabHosts lab, string worker, string master, string vip, int perSecond = 10)
    {
        Task<string> Run(string script) => lab.RunAsync(worker, script);
        return StartAsync(lab, master, vip, worker, Run, Run, perSecond);
    }

    /// <summary>
    /// Starts where <paramref name="worker"/> runs scripts. Where <paramref name="beat"/> runs them, there is an event for the watch every
    /// second.
    /// </summary>
    public static async Task<VipClients> StartAsync(
        LabHosts lab,
        string master,
        string vip,
        string node,
        Func<string, Task<string>> worker,
        Func<string, Task<string>> beat,
        int perSecond
    )
    {
        string[] fields = ["client-certificate-data", "client-key-data"];
        foreach (var field in fields)
        {
            var text = await lab.RunAsync(master, $"sed -n 's/^ *{field}: //p' /etc/kubernetes/admin.conf | base64 -d");
            foreach (var on in new HashSet<Func<string, Task<string>>> { worker, beat })
            {
                await on($"umask 077; mkdir -p {Folder}; cat > {Folder}/{field} <<'PEM'\n{text.Trim()}\nPEM");
            }
        }

        var url = $"https://{vip}:6443";
        var patience = Patience.ToString(CultureInfo.InvariantCulture);
        const string Format = """\n%{time_total} %{http_code}/%{exitcode} %{time_connect} %{time_appconnect} %{local_port}\n""";
        const string ShowMaster = """2>/dev/null | sed 's/.* src=\([^ ]*\) dst=.*/\1/'""";
        const string Annotation = """{\"metadata\": {\"annotations\": {\"beat\": \"$(date +%s.%N)\"} } }""";

        // One curl sends a request every second. It avoids a process for each request, which slow guests could not start as often.
        await worker(
            $$$"""
            cat > {{{Folder}}}/new <<'SH'
            #!/bin/bash
            for each in $(seq {{{perSecond}}}); do
              while :; do
                curl -sN --http1.1 -H 'Connection: close' --no-sessionid --rate 1/s --max-time {{{patience}}} -w '{{{Format}}}' \
                  --noproxy '*' --cacert /etc/clusterpanel/ca.crt '{{{url}}}/readyz?[1-100000]' |
                  while read -r answer; do
                    case $answer in
                      '[-]'*) why+=" ${answer%% *}"; continue ;;
                      [0-9]*) ;;
                      *) continue ;;
                    esac
                    now=$EPOCHREALTIME
                    if [ "${answer#* 200/}" = "$answer" ]; then
                      why+=" by $(conntrack -L -p tcp --orig-port-src "${answer##* }" --orig-dst {{{vip}}} {{{ShowMaster}}})"
                    fi
                    echo "$now $answer$why"
                    why=
                  done >> {{{Folder}}}/new.log
                sleep 1
              done &
              sleep {{{(1.0 / perSecond).ToString("0.00", CultureInfo.InvariantCulture)}}}
            done
            wait
            SH
            cat > {{{Folder}}}/watch <<'SH'
            #!/bin/bash
            while :; do
              curl -sN --connect-timeout 1 --keepalive-time 30 {{{Admin}}} '{{{url}}}/api/v1/nodes?watch=1' |
                while read -r line; do echo "$EPOCHREALTIME 0 event"; done >> {{{Folder}}}/watch.log
              echo "$EPOCHREALTIME 0 closed" >> {{{Folder}}}/watch.log
              sleep 0.2
            done
            SH
            chmod 755 {{{Folder}}}/new {{{Folder}}}/watch
            systemd-run -q --unit=vip-new {{{Folder}}}/new
            systemd-run -q --unit=vip-watch {{{Folder}}}/watch
            """
        );
        await beat(
            $$$"""
            cat > {{{Folder}}}/beat <<'SH'
            #!/bin/sh
            while :; do
              for try in 1 2 3; do
                echo "{{{Annotation}}}" | curl -sf -o /dev/null --max-time 1 {{{Admin}}} \
                  -X PATCH -H 'Content-Type: application/merge-patch+json' -d @- {{{url}}}/api/v1/nodes/{{{node}}} && break
              done
              sleep 1
            done
            SH
            chmod 755 {{{Folder}}}/beat
            systemd-run -q --unit=vip-beat {{{Folder}}}/beat
            """
        );
        return new VipClients(worker, beat, perSecond);
    }

    /// <summary>Starts this phase.</summary>
    public void Mark(string phase) => _phases.Add((phase, Now()));

    /// <summary>Stops them, removes their files, and returns the phases.</summary>
    public async Task<IReadOnlyList<Phase>> EndAsync()
    {
        _phases.Add(("", Now()));
        await _beat(Stop("vip-beat"));
        await _worker(Stop("vip-new vip-watch"));
        var requests = (await ReadAsync("new.log")).OrderBy(r => r.At).ToList();
        var watch = (await ReadAsync("watch.log")).OrderBy(w => w.At).ToList();
        await _worker($"rm -rf {Folder}");
        await _beat($"rm -rf {Folder}");
        return [.. _phases.Zip(_phases.Skip(1)).Select(p => Of(p.First.Name, p.First.Begin, p.Second.Begin, requests, watch))];
    }

    /// <summary>The phases as a table.</summary>
    public static string Table(IEnumerable<Phase> phases) =>
        string.Join(
            '\n',
            (string[])
                [
                    "| Meanwhile | Requests | Failed | Client stood still | Answers "
                        + "| First to last failed, s | Longest gap, s | Watch ended | It saw nothing for, s |",
                    "|---|---:|---:|---:|---|---:|---:|---:|---:|",
                    .. phases.Select(p =>
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"| {p.Name} | {p.Requests} | {p.Failed} | {p.Stalled} | {p.Answers} "
                                + $"| {p.Failing:0.0} | {p.Gap:0.0} | {p.WatchClosed} | {p.WatchGap:0.0} |"
                        )
                    ),
                ]
        ) + "\n";

    private static string Stop(string units) => $"systemctl stop {units}; systemctl reset-failed {units} 2>/dev/null || :";

    private Phase Of(string name, double begin, double end, List<Seen> requests, List<Seen> watch)
    {
        var own = requests.Where(r => r.At >= begin && r.At < end).ToList();
        var failed = own.Where(r => r.Word != Answered).ToList();
        var stalls = requests.Where(r => r.For > StoodStill).ToList();
        var seen = watch.Where(w => w.At >= begin && w.At < end).ToList();
        return new Phase(
            name,
            own.Count,
            failed.Count,
            failed.Count(r => stalls.Any(s => s.At <= r.At + r.For && s.At + s.For >= r.At)),
            string.Join(", ", failed.CountBy(r => $"{r.Word} {r.Stage}").Select(c => $"{c.Value}×{c.Key}")),
            failed.Count == 0 ? 0 : failed.Max(r => r.At + r.For) - failed[0].At,
            Math.Max(0, Silence(own.Where(r => r.Word == Answered).Select(r => r.At), begin, end) - 1.0 / _perSecond),
            seen.Count(w => w.Word == "closed"),
            Silence(seen.Where(w => w.Word == "event").Select(w => w.At), begin, end)
        );
    }

    private static double Silence(IEnumerable<double> times, double begin, double end)
    {
        List<double> all = [begin, .. times, end];
        return all.Zip(all.Skip(1)).Max(p => p.Second - p.First);
    }

    // A line has the end, the duration, the result, and the time until there was a connection: by TCP, by TLS. Then its port, and the cause
    // of a failure.
    private async Task<IEnumerable<Seen>> ReadAsync(string file) =>
        (await _worker($"cat {Folder}/{file}"))
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(l => l.Split(' '))
            .Where(w => w.Length >= 3)
            .Select(w => new Seen(
                Number(w[0]) - Number(w[1]),
                Number(w[1]),
                w[2],
                w.Length < 5 || Number(w[4]) > 0 ? string.Join(' ', ["answer", .. w.Skip(6)])
                    : Number(w[3]) > 0 ? "TLS"
                    : "TCP"
            ));

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static double Now() => DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() / 1000.0;
}
