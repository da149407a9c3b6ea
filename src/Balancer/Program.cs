using ClusterPanel.Balancer;

const string Configuration = "/etc/clusterpanel/apilb.conf";
const string Authority = "/etc/clusterpanel/ca.crt";

const int Interval = 400;

// Whoever starts the program counts the starts that did not last so long, and gives up after three.
const int Trial = 10_000;

if (args is ["--version"])
{
    // The panel takes this as a proof that the program works on this host, so the libraries must work as well.
    if (MbedTls.CreateContext(null) == 0)
    {
        return 1;
    }

    Libc.Print(ProgramVersion.Text);
    return 0;
}

// A master that stops responding gets no new connections after the time between two rounds, the limit for a response, and the change of
// the rules: 0.6 seconds, or 1.4 if it was slow before. It may be silent for longer than an API server needs to report that its etcd does
// not respond: 2 seconds. A connection is open for ten minutes, because it does not show that the master's certificate has expired, or
// that it accepts no others.
var limits = new TimeLimits(Round: 200, Overdue: 150, Response: 900, Silence: 2500, Connection: 600_000);

var tls = MbedTls.CreateContext(Authority);
if (tls == 0)
{
    // After three such starts, the script does the work. Its curl understands more kinds of certificates.
    Libc.Print($"apilb-program does not understand {Authority}");
    return 1;
}

Libc.IgnoreBrokenPipes();
var settings = Settings.Parse(File.ReadAllText(Configuration));
var kernel = new Kernel(settings, Libc.Print);
var masters = new Masters(tls, settings.Port, limits);
var folder = new StateFolder("/run/clusterpanel-apilb");
var selection = new MasterSelection(masters, kernel, folder, TimeProvider.System, Libc.Print);
var proven = Environment.TickCount64 + Trial;
selection.Begin(settings);
while (true)
{
    var next = Environment.TickCount64 + Interval;
    var current = Settings.Parse(File.ReadAllText(Configuration));
    if (!current.ServesTheSame(settings))
    {
        // systemd starts the program again.
        kernel.Clear();
        return 0;
    }

    selection.Round(current);
    if (Environment.TickCount64 >= proven)
    {
        folder.Delete("starts");
        proven = long.MaxValue;
    }

    masters.Rest(next);
}
