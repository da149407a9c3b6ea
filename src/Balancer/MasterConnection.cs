using System.Globalization;
using System.Text;

namespace ClusterPanel.Balancer;

/// <summary>
/// Requests /readyz from one master, over a connection that stays open. Never waits: <see cref="Masters"/> calls it when something has
/// arrived on its socket.
/// </summary>
internal sealed unsafe class MasterConnection
{
    private const int TooManyRequests = 429;
    private const int ServerError = 500;

    // So many responses in time show that a master is no longer busy. With fewer, it would often be added and removed again.
    private const int Enough = 10;

    private readonly nint _tls;
    private readonly ResponseTimes _times;
    private readonly string _address;
    private readonly int _port;
    private readonly TimeLimits _limits;
    private readonly byte[] _request;
    private readonly byte[] _received = new byte[4096];
    private int _length;
    private nint _connection;
    private bool _isOpen;
    private long _renewal;
    private int _responses;
    private bool _isAsked;
    private bool _hasHungUp;
    private long _asked;
    private long _deadline;
    private bool _isLate;
    private int _missing;
    private (int Code, bool IsBusy, bool IsOverdue) _known;

    /// <param name="tls">What all connections share.</param>
    /// <param name="address">The master's address, for which its certificate must be valid.</param>
    /// <param name="port">The port of its API server.</param>
    /// <param name="limits">How long it may take.</param>
    public MasterConnection(nint tls, string address, int port, TimeLimits limits)
    {
        (_tls, _address, _port, _limits) = (tls, address, port, limits);
        _times = new(limits);
        _request = Encoding.ASCII.GetBytes(
            string.Create(
                CultureInfo.InvariantCulture,
                $"GET /readyz HTTP/1.1\r\nHost: {address}:{port}\r\nUser-Agent: clusterpanel-apilb\r\n\r\n"
            )
        );
    }

    /// <summary>The HTTP status of the last response. 0 if the master has failed to respond, and -1 before the first result.</summary>
    public int Code { get; private set; } = -1;

    /// <summary>True if the master responds late or has too many requests, or did so a moment ago.</summary>
    public bool IsBusy => Code > 0 && (_isLate || _missing > 0);

    /// <summary>True if the response is missing for much longer than it usually takes.</summary>
    public bool IsOverdue { get; private set; }

    /// <summary>True if a decision should wait for the response. A new master has all its time.</summary>
    public bool IsExpected => _isAsked && (Code < 0 || (Code > 0 && !IsOverdue));

    /// <summary>When <see cref="Expire"/> must be called, by <see cref="Environment.TickCount64"/>.</summary>
    public long Deadline => _isAsked ? _deadline : long.MaxValue;

    /// <summary>True if something has happened since <see cref="Remember"/> was called that can change the selection.</summary>
    public bool HasNews => _hasHungUp || _known != (Code, IsBusy, IsOverdue);

    /// <summary>The socket, or -1.</summary>
    public int Socket { get; private set; } = -1;

    /// <summary>What to wait for on the socket.</summary>
    public short Wanted { get; private set; }

    /// <summary>Sends a request, unless the last one has no result yet.</summary>
    public void Ask(long now)
    {
        if (_isAsked)
        {
            return;
        }

        if (now >= _renewal)
        {
            Close();
        }

        (_isAsked, _isLate, _hasHungUp, _length) = (true, false, false, 0);

        // A handshake takes longer, and a master that has just responded with an error gets no new connections anyway.
        (_asked, _deadline) = (now, now + (_isOpen && Code < ServerError ? _times.Limit : _limits.Response));
        if (_isOpen)
        {
            Send();
        }
        else
        {
            Open();
        }
    }

    /// <summary>Continues after an event on the socket.</summary>
    public void Continue()
    {
        if (_isOpen)
        {
            Receive();
        }
        else
        {
            Connect();
        }
    }

    /// <summary>Judges the master if its time is over.</summary>
    public void Expire(long now)
    {
        if (now < Deadline)
        {
            return;
        }

        IsOverdue = true;
        if (now < _asked + _limits.Response)
        {
            _deadline = _asked + _limits.Response;
            return;
        }

        // A host that is off or cut off acknowledges nothing. On others, only time tells whether the API server is busy or frozen.
        var end = _asked + _limits.Silence;
        if (now < end && Libc.HasAcknowledged(Socket))
        {
            (_isLate, _deadline) = (true, end);
            return;
        }

        Finish(0);
        Close();
    }

    /// <summary>Begins to look for news.</summary>
    public void Remember() => _known = (Code, IsBusy, IsOverdue);

    /// <summary>Closes the connection.</summary>
    public void Close()
    {
        if (Socket < 0)
        {
            return;
        }

        MbedTls.Free(_connection);
        _ = Libc.Close(Socket);
        (Socket, _connection, _isOpen, _responses) = (-1, 0, false, 0);
    }

    private void Open()
    {
        _renewal = Environment.TickCount64 + _limits.Connection;
        Socket = Libc.Connect(_address, _port);
        _connection = MbedTls.CreateConnection(_tls, Socket, _address);
        Connect();
    }

    private void Connect()
    {
        var result = MbedTls.Connect(_connection);
        if (result == 0)
        {
            _isOpen = true;
            Send();
            return;
        }

        Wanted = result switch
        {
            MbedTls.WantsToRead => Libc.Readable,
            MbedTls.WantsToWrite => Libc.Writable,
            _ => (short)0,
        };
        if (Wanted == 0)
        {
            End();
        }
    }

    private void Send()
    {
        Wanted = Libc.Readable;
        int sent;
        fixed (byte* request = _request)
        {
            sent = MbedTls.Write(_connection, request, (nuint)_request.Length);
        }

        if (sent != _request.Length)
        {
            End();
        }
    }

    private void Receive()
    {
        while (true)
        {
            int count;
            fixed (byte* received = _received)
            {
                count = MbedTls.Read(_connection, received + _length, (nuint)(_received.Length - _length));
            }

            if (count <= 0)
            {
                if (count != MbedTls.WantsToRead)
                {
                    End();
                }

                return;
            }

            _length += count;
            if (!_isAsked)
            {
                // Nobody has asked for this.
                Close();
                return;
            }

            if (HttpAnswer.TryRead(_received.AsSpan(0, _length), _length == _received.Length, out var code, out var canContinue))
            {
                if (_responses > 0 && !_isLate && code < ServerError)
                {
                    _times.Add(Environment.TickCount64 - _asked);
                }

                Finish(code);
                _responses++;
                if (!canContinue)
                {
                    Close();
                }

                return;
            }
        }
    }

    // The connection has ended. The master may have closed it between two requests, so only a new one tells whether it lives.
    private void End()
    {
        var responses = _responses;
        Close();
        if (!_isAsked)
        {
            // The master had kept the connection open for several requests. That it closes it often means that it stops.
            _hasHungUp = responses > 1;
        }
        else if (responses > 0)
        {
            _length = 0;
            Open();
        }
        else
        {
            Finish(0);
        }
    }

    private void Finish(int code)
    {
        _missing =
            code == 0 ? 0
            : _isLate || code == TooManyRequests ? Enough
            : Math.Max(0, _missing - 1);
        (Code, _isAsked, _isLate, IsOverdue) = (code, false, false, false);
    }
}
