# The code, broken on purpose: what must never break, and the test that notices. In `file`, `old` becomes `new`.
# `make mutations` tries all of them, `make generate` makes the tables of README.md from them.

Gates:
- file: bdops/core/gate.py
  function: judge
  change: one more goes down than there is to spare
  old: len(hit) > budget.spare
  new: len(hit) > budget.spare + 1
  test: tests/unit/core/test_waves.py::test_a_quorum_with_one_to_spare_goes_one_by_one
- file: bdops/core/gate.py
  function: judge
  change: a rack that is down already is forgotten
  old: for name in (chosen | domain.down) &
  new: for name in chosen &
  test: tests/unit/core/test_waves.py::test_those_down_already_keep_other_domains_up
- file: bdops/core/gate.py
  function: answer
  change: any rule can be overridden
  old: reason.acceptable and reason.rule in accepted
  new: reason.rule in accepted
  test: tests/unit/core/test_waves.py::test_only_acceptable_rules_can_be_accepted_and_stay_listed
- file: bdops/core/quorum.py
  function: majority
  change: two of four are a majority
  old: configured // 2 + 1
  new: (configured + 1) // 2
  test: tests/unit/core/test_quorum.py::test_two_of_four_is_not_a_majority
- file: bdops/core/quorum.py
  function: Quorum.of
  change: observers count as voters
  old: frozenset(caught_up) & voters
  new: frozenset(caught_up)
  test: tests/unit/core/test_quorum.py::test_observers_hold_no_quorum
- file: bdops/core/quorum.py
  function: Quorum.needed
  change: a higher minimum of the setting is ignored
  old: max(majority(len(self.configured)), self.at_least)
  new: majority(len(self.configured))
  test: tests/unit/core/test_quorum.py::test_a_setting_may_ask_for_more_than_a_majority_and_never_for_less
- file: bdops/core/gate.py
  function: judge
  change: what is being restarted does not count as down
  old: |
    hit = budget.members & chosen
  new: |
    hit = budget.members & chosen - set(in_flight)
  test: tests/unit/core/test_waves.py::test_a_restarting_instance_is_no_obstacle_but_counts_as_down
- file: bdops/components/kafka/gates/partitions.py
  function: _limits
  change: one replica less than min.insync.replicas is enough
  old: _with_silent(rule, r, r.minimum, harm, verdict=
  new: _with_silent(rule, r, r.minimum - 1, harm, verdict=
  test: tests/unit/components/kafka/gates/test_stop.py::test_each_state_triggers_its_rules
- file: bdops/components/kafka/gates/stop.py
  function: _flapping_controller
  change: a server may go while the controller keeps changing
  old: controller_changes(cluster.state) < FLAPPING_ELECTIONS
  new: controller_changes(cluster.state) < 10 * FLAPPING_ELECTIONS
  test: tests/unit/components/kafka/gates/test_stop.py::test_each_state_triggers_its_rules
- file: bdops/components/hdfs/gates/stop.py
  function: _drains
  change: a DataNode may go before its blocks are copied
  old: d.live and d.blocks and d.admin_state in
  new: d.live and not d.blocks and d.admin_state in
  test: tests/unit/components/hdfs/gates/test_stop.py::test_stop_verdict
- file: bdops/components/kafka/gates/partitions.py
  function: _classify
  change: a silent broker counts as in sync
  old: "if usable and in_isr and not broker.silent:"
  new: "if usable and in_isr:"
  test: tests/unit/components/kafka/gates/test_stop.py::test_each_state_triggers_its_rules
- file: bdops/components/kafka/gates/stop.py
  function: _full_disks
  change: a broker may go whose disk is full
  old: if volume.usable_bytes < min(
  new: if volume.usable_bytes < 0 * min(
  test: tests/unit/components/kafka/gates/test_stop.py::test_each_state_triggers_its_rules
- file: bdops/components/zk/gates/rules.py
  function: _full_disk
  change: a server with a full disk may stop
  old: directory.available_bytes < needed
  new: directory.available_bytes < 0
  test: tests/unit/components/zk/test_gates.py::test_the_gate_gives_the_expected_reasons
- file: bdops/components/kafka/gates/stop.py
  function: _quorum
  change: a controller that lags counts
  old: if cluster.follows(n)} - cluster.voteless
  new: '} - cluster.voteless'
  test: tests/unit/components/kafka/gates/test_stop.py::test_each_state_triggers_its_rules
- file: bdops/components/zk/gates/budgets.py
  function: quorum_budgets
  change: a server that is still syncing counts
  old: in_sync = votes.voters & view.with_status(SyncStatus.IN_SYNC)
  new: in_sync = votes.voters & view.with_status(SyncStatus.IN_SYNC, SyncStatus.JOINING)
  test: tests/unit/components/zk/test_gates.py::test_the_gate_gives_the_expected_reasons
- file: bdops/components/es/facts/shard_copies.py
  function: _CopyRules._remaining
  change: the last started copy of a shard may go
  old: members, spare = self.nodes.named(present), len(present) - 1
  new: members, spare = self.nodes.named(present), len(present)
  test: tests/unit/components/es/test_gates.py::test_both_copies_of_a_shard_never_stop_together
- file: bdops/components/es/gates.py
  function: _quorum
  change: one voter more may go than the majority can spare
  old: spare=quorum.spare,
  new: spare=quorum.spare + 1,
  test: tests/unit/components/es/test_gates.py::test_one_node_of_a_healthy_cluster_may_stop_but_not_two_of_three_masters
- file: bdops/components/hdfs/gates/stop.py
  function: _standby
  change: both NameNodes may go
  old: ready, len(ready) - 1,
  new: ready, len(ready),
  test: tests/unit/components/hdfs/gates/test_stop.py::test_stop_verdict
- file: bdops/components/hdfs/facts/status.py
  function: HdfsView.why_not_ready
  change: a standby that reads no edits may take over
  old: if stuck := self.why_not_tailing(namenode)
  new: if stuck := None
  test: tests/scenarios/test_scenarios.py::test_scenario[hdfs/HDFS_STANDBY_LAG/not_tailing]
- file: bdops/components/hdfs/gates/stop.py
  function: _journal
  change: two JournalNodes go at a time
  old: min(1, quorum.spare)
  new: min(2, quorum.spare + 1)
  test: tests/unit/components/hdfs/gates/test_stop.py::test_stop_verdict
- file: bdops/components/hdfs/gates/stop.py
  function: _own_facts
  change: DataNodes of two racks go together
  old: domains=(*_failover_pairs(view), *_racks(view))
  new: domains=(*_failover_pairs(view),)
  test: tests/unit/components/hdfs/gates/test_stop.py::test_stop_verdict
- file: bdops/components/es/facts/drain_feasibility.py
  function: drain_obstacles
  change: a node that is down is taken for an empty one
  old: if gone := absent_nodes(state, nodes)
  new: if gone := []
  test: tests/unit/components/es/operations/test_drain.py::test_a_drain_that_cannot_finish_is_refused_with_the_rule
- file: bdops/components/es/facts/movement.py
  function: Movement.__init__
  change: a shard that is leaving already is refused a place
  old: 'settled_copies(state)'
  new: 'tuple(state.shards or ()), by_shard(state.shards or ())'
  test: tests/unit/components/es/operations/test_drain.py::test_a_relocating_shard_does_not_block_a_drain

Unknown is never treated as healthy:
- file: bdops/core/gate.py
  function: _strangers
  change: an instance that the state does not know may go
  old: sorted(chosen - facts.names)
  new: sorted(chosen - chosen)
  test: tests/unit/core/test_waves.py::test_an_instance_that_the_state_does_not_know_is_unknown
- file: bdops/checks/engine.py
  function: _run_check
  change: a check whose reading is missing is OK
  old: state.unread)}", severity=Severity.UNKNOWN)
  new: state.unread)}", severity=Severity.OK)
  test: tests/unit/checks/test_engine.py::test_a_failed_query_is_unknown_with_its_reason
- file: bdops/core/gate.py
  function: Permission
  change: unknown is as good as ok
  old: '"refuse": 2, "unknown": 3'
  new: '"refuse": 2, "unknown": 0'
  test: tests/unit/core/test_waves.py::test_unknown_is_worse_than_a_refusal
- file: bdops/components/kafka/gates/stop.py
  function: _missing_fields
  change: reassignments that were not read are none
  old: '"topic_configs", "reassignments"]'
  new: '"topic_configs"]'
  test: tests/unit/components/kafka/gates/test_stop.py::test_each_state_triggers_its_rules
- file: bdops/components/kafka/gates/stop.py
  function: _unknown_min_isr
  change: a min.insync.replicas that was not read is 1
  old: if topic.partitions and min_isr(cluster.state, topic.name) is None
  new: if False
  test: tests/unit/components/kafka/gates/test_stop.py::test_each_state_triggers_its_rules
- file: bdops/components/zk/gates/rules.py
  function: _leader_counts
  change: unreported pending syncs count as zero
  old: for k in ("synced_followers", "pending_syncs")
  new: for k in ("synced_followers",)
  test: tests/unit/components/zk/test_gates.py::test_the_gate_gives_the_expected_reasons
- file: bdops/components/zk/gates/rules.py
  function: _unread
  change: an unresponsive server is no reason to wait
  old: sorted(view.with_status(SyncStatus.UNKNOWN))
  new: ()
  test: tests/unit/components/zk/test_gates.py::test_the_gate_gives_the_expected_reasons
- file: bdops/components/es/gates.py
  function: REQUIRED_FIELDS
  change: snapshots that were not read are none
  old: '"coordination", "running_snapshots"'
  new: '"coordination"'
  test: tests/unit/components/es/test_gates.py::test_a_missing_field_is_unknown_unless_the_node_is_known_to_be_down
- file: bdops/components/hdfs/gates/stop.py
  function: NEEDED_OF_ACTIVE
  change: a walk through the files that was not made found nothing
  old: '"rolling_upgrade", "survey",'
  new: '"rolling_upgrade",'
  test: tests/unit/components/hdfs/gates/test_stop.py::test_stop_verdict

Plans and their waves:
- file: bdops/core/waves.py
  function: plan_waves
  change: the leader goes in the same wave as the others
  old: 'ordered = sorted(candidates, key=lambda candidate: candidate.rank)'
  new: 'ordered = sorted(candidates, key=lambda candidate: candidate.name)'
  test: tests/unit/core/test_waves.py::test_ranks_go_by_rack_and_a_refused_instance_gets_its_own_wave
- file: bdops/core/constraints.py
  function: Constraints.add
  change: a wave takes one more than a budget has
  old: '>= spare'
  new: '> spare'
  test: tests/unit/core/test_waves.py::test_a_budget_for_thousands_of_instances_is_planned_and_proved
- file: bdops/core/constraints.py
  function: Constraints.__init__
  change: an instance that may not go alone goes with others
  old: 'self._everyone & ~self._forbidden'
  new: 'self._everyone'
  test: tests/unit/core/test_waves.py::test_ranks_go_by_rack_and_a_refused_instance_gets_its_own_wave
- file: bdops/core/constraints.py
  function: Constraints._add_domain
  change: a wave takes two racks
  old: everyone ^ own
  new: own & ~everyone
  test: tests/unit/core/test_waves.py::test_ranks_go_by_rack_and_a_refused_instance_gets_its_own_wave
- file: bdops/core/waves.py
  function: plan_waves
  change: '`--canary` is forgotten'
  old: 'if canary and ordered:'
  new: 'if False:'
  test: tests/unit/core/test_waves.py::test_ranks_go_by_rack_and_a_refused_instance_gets_its_own_wave
- file: bdops/jobs/planning.py
  function: _decide
  change: a refused step is planned anyway
  old: |2
        if refused:
  new: |2
        if False:
  test: tests/unit/jobs/test_planning.py::test_no_plan_is_made_if_a_gate_refuses_or_is_unknown
- file: bdops/jobs/planning.py
  function: _decide
  change: an unknown verdict is planned anyway
  old: reason.verdict is Permission.WAIT or
  new: reason.verdict in (Permission.WAIT, Permission.UNKNOWN) or
  test: tests/unit/jobs/test_planning.py::test_no_plan_is_made_if_a_gate_refuses_or_is_unknown
- file: bdops/jobs/planning.py
  function: _cluster_results
  change: moves that their gate refuses are planned anyway
  old: results += deciding
  new: results += []
  test: tests/unit/jobs/test_planning.py::test_refused_moves_are_refused_before_the_prompt
- file: bdops/jobs/planning.py
  function: _read
  change: a cluster without an ID is accepted
  old: 'if identity is None and not part.nameless:'
  new: 'if False:'
  test: tests/unit/jobs/test_planning.py::test_no_plan_is_made_without_a_cluster_id
- file: bdops/jobs/planning.py
  function: stale_differences
  change: a plan for another inventory is run
  old: if before[key] != after[key]
  new: if False
  test: tests/unit/jobs/test_planning.py::test_only_the_changed_port_and_address_are_reported
- file: bdops/jobs/launch.py
  function: require_same_clusters
  change: a plan is run on another cluster
  old: 'if actual != planned:'
  new: 'if False:'
  test: tests/unit/jobs/test_planning.py::test_a_plan_is_for_the_cluster_that_it_was_made_for

'Each action: probe, gate, journal, perform, verify':
- file: bdops/jobs/steps.py
  function: run_step
  change: a resume repeats a finished restart
  old: already = is_done(run, step, action)
  new: already = False
  test: tests/unit/jobs/test_engine.py::test_a_job_killed_repeatedly_still_finishes
- file: bdops/jobs/steps.py
  function: run_step
  change: no gate before the action
  old: 'if index <= step.last_gated and action != EMPTY:'
  new: 'if False:'
  test: tests/unit/jobs/test_engine.py::test_an_unknown_gate_refuses
- file: bdops/jobs/steps.py
  function: run_step
  change: the next server stops before this one is healthy
  old: 'if not already or action in SERVICE_ACTIONS:'
  new: 'if False:'
  test: tests/unit/jobs/test_engine.py::test_a_restart_goes_wave_by_wave_with_the_leader_last
- file: bdops/jobs/steps.py
  function: run_step
  change: a resumed job does not wait for the server that it restarted
  old: 'if not already or action in SERVICE_ACTIONS:'
  new: 'if not already:'
  test: tests/unit/jobs/test_engine.py::test_killed_at_any_event_a_resume_comes_to_the_same_end[names0]
- file: bdops/jobs/steps.py
  function: _restart_with_command
  change: a resume stops the server again after its command
  old: 'if RUN not in run.state.step(step.id).verified:'
  new: 'if True:'
  test: tests/unit/jobs/test_restart_command.py::test_after_a_kill_at_any_event_the_command_has_run_once_on_each_host
- file: bdops/jobs/gating.py
  function: pass_gate
  change: an unknown verdict opens the gate
  old: 'if answer.verdict is Permission.OK:'
  new: 'if answer.verdict in (Permission.OK, Permission.UNKNOWN):'
  test: tests/unit/jobs/test_engine.py::test_an_unknown_gate_refuses
- file: bdops/jobs/gating.py
  function: evaluate_step
  change: the others of the wave are not counted
  old: evaluate(facts, own | others, run
  new: evaluate(facts, own, run
  test: tests/unit/jobs/test_engine.py::test_the_gate_counts_the_others_that_are_going_down
- file: bdops/jobs/gating.py
  function: require_undisturbed
  change: a server that went down unexpectedly is overlooked
  old: |2
        if unexpected:
  new: |2
        if False:
  test: tests/unit/jobs/test_engine.py::test_an_unexpected_outage_pauses_the_job_before_the_next_stop
- file: bdops/jobs/run.py
  function: Run.announce
  change: an action is not in the journal before it is done
  old: |2
            self.note("act_announced", step=step.id, act=action, attempt=attempt, **marker)
  new: ''
  test: tests/unit/jobs/test_ledger.py::test_the_action_and_the_previous_value_are_journaled_before_the_change
- file: bdops/jobs/verification.py
  function: wait_until_done
  change: a server is verified after one good poll
  old: rules.stable_reads if step.instance and not prepares else 1
  new: '1'
  test: tests/unit/jobs/test_engine.py::test_a_briefly_healthy_server_is_not_verified
- file: bdops/jobs/executor.py
  function: _narrow
  change: a wave is not made smaller when fewer servers may stop
  old: 'if evaluate(facts, names, run.plan.accepted).verdict is Permission.OK:'
  new: 'if True:'
  test: tests/unit/jobs/test_engine.py::test_a_wave_is_no_larger_than_is_safe_when_its_turn_comes

The order of a restart:
- file: bdops/jobs/executor.py
  function: _put_leaders_last
  change: a server that became the leader after planning does not go last
  old: 'if run.drivers[step.component].leads(state, step.instance):'
  new: 'if False:'
  test: tests/unit/jobs/test_engine.py::test_a_new_leader_goes_last
- file: bdops/components/kafka/operations/restart.py
  function: targets
  change: the active controller goes with the others
  old: _RANK_LEADER if is_controller else
  new: _RANK_FOLLOWER if is_controller else
  test: tests/unit/components/kafka/operations/test_restart.py::test_the_active_controller_goes_last_and_what_is_down_first
- file: bdops/components/zk/operations/restart.py
  function: _rank
  change: the leader goes with the followers
  old: return _LEADER if leads(state, name) else _FOLLOWER
  new: return _FOLLOWER
  test: tests/unit/components/zk/test_restart.py::TestOrder::test_the_unready_go_first_then_observers_followers_and_the_leader_last
- file: bdops/components/es/operations/restart.py
  function: _target
  change: the elected master goes with the others
  old: |2
        elif elected:
            rank = _RANK_ELECTED
  new: ''
  test: tests/unit/components/es/operations/test_restart.py::test_data_tiers_restart_first_then_other_nodes_then_masters_and_the_elected_master_last
- file: bdops/components/hdfs/operations/restart.py
  function: _rank
  change: the controller of the active NameNode goes before the failover
  old: return active if is_active(view, name) else standby
  new: return standby
  test: tests/unit/components/hdfs/operations/test_restart.py::TestOrder::test_journals_standby_failover_former_active_datanodes_by_rack
- file: bdops/components/hdfs/operations/restart.py
  function: ACTIONS
  change: the active NameNode stops without a failover
  old: '("namenode", "restart"): ("failover", "restart")'
  new: '("namenode", "restart"): ("restart",)'
  test: tests/unit/components/hdfs/operations/test_restart.py::TestOrder::test_a_namenode_and_a_controller_fail_over_before_they_stop
- file: bdops/components/kafka/operations/restart.py
  function: _actions
  change: a broker stops with its leaderships
  old: before = (MOVE_LEADERS,) if broker and move_leaders and verb in ("restart", "stop") else ()
  new: before = ()
  test: tests/unit/components/kafka/operations/test_restart.py::test_a_stop_moves_leaders_away_and_a_start_lets_them_come_back

The journal:
- file: bdops/jobs/journal.py
  function: read_journal
  change: a line that was cut off counts as damage
  old: enumerate(lines[:-1], start=1)
  new: enumerate(filter(None, lines), start=1)
  test: tests/unit/jobs/test_journal.py::test_a_line_that_was_cut_off_is_dropped_and_written_over
- file: bdops/jobs/journal.py
  function: Journal
  change: a line that was cut off stays in the way
  old: |-
    os.ftruncate(self._file, self._end)
            except
  new: |-
    pass
            except
  test: tests/unit/jobs/test_journal.py::test_a_line_that_was_cut_off_is_dropped_and_written_over
- file: bdops/jobs/journal.py
  function: Journal.append
  change: an event is not on the disk before its action
  old: |2
                    os.fsync(self._file)
  new: ''
  test: tests/unit/jobs/test_journal.py::test_an_event_is_synced_before_append_returns
- file: bdops/jobs/state.py
  function: JobState
  change: a step that was begun counts as done
  old: |
    step.started = True
  new: |
    step.started = step.done = True
  test: tests/unit/jobs/test_journal.py::test_a_step_is_done_only_after_its_done_event
- file: bdops/jobs/state.py
  function: JobState._restore
  change: after a pause a setting is not overridden again
  old: step.verified.discard(entry.actions.get(holder, ""))
  new: pass
  test: tests/unit/jobs/test_state.py::test_an_override_is_repeated_after_a_pause_before_the_stop

Temporary setting overrides:
- file: bdops/jobs/executor.py
  function: execute
  change: after a failure nothing is restored
  old: left = _restore_overrides(run)
  new: left = _restore_overrides(run) if error is None else []
  test: tests/unit/jobs/test_engine.py::test_a_process_that_exits_at_once_is_reported_early
- file: bdops/jobs/state.py
  function: JobState._record_override
  change: a second override replaces the previous value
  old: 'if entry and not entry.restored:'
  new: 'if False:'
  test: tests/unit/jobs/test_journal.py::test_an_override_is_active_until_restored_and_keeps_the_first_previous_value
- file: bdops/jobs/run.py
  function: Run.release_override
  change: a setting is restored while another step needs it
  old: 'if not entry.holders:'
  new: 'if True:'
  test: tests/unit/jobs/test_ledger.py::test_a_shared_override_is_restored_by_its_last_holder
- file: bdops/jobs/run.py
  function: Run.restore_all
  change: one setting that cannot be restored blocks the others
  old: |2
                    except BdopsError as e:
                        failed.append((entry.override, e))
  new: |2
                    except BdopsError as e:
                        return [(entry.override, e)]
  test: tests/unit/jobs/test_ledger.py::test_one_failed_restore_does_not_block_the_others
- file: bdops/jobs/run.py
  function: Run.restore_all
  change: a setting is restored while it is being set
  old: 'if entry.holders & self.acting:'
  new: 'if False:'
  test: tests/unit/jobs/test_engine.py::test_an_exit_between_ledger_entry_and_change_leaves_nothing_set
- file: bdops/components/es/operations/driver.py
  function: EsActor._restrict_allocation
  change: allocation is changed before the ledger knows
  old: |2
            context.record_override(CLUSTER, key, previous=previous, value=PRIMARIES)
            self.set_setting(level, ENABLE, PRIMARIES, context.timeout_s, avoid=instance)
  new: |2
            self.set_setting(level, ENABLE, PRIMARIES, context.timeout_s, avoid=instance)
            context.record_override(CLUSTER, key, previous=previous, value=PRIMARIES)
  test: tests/unit/components/es/operations/test_driver.py::test_the_previous_value_is_recorded_before_allocation_is_changed
- file: bdops/components/es/operations/driver.py
  function: EsActor.restore
  change: what somebody else has set since is written over
  old: 'if current != override.previous and current == override.value:'
  new: 'if current != override.previous:'
  test: tests/unit/components/es/operations/test_driver.py::test_a_setting_is_restored_unless_somebody_else_has_changed_it

One job at a time for each cluster:
- file: bdops/jobs/lease.py
  function: Lease._take_on_hosts
  change: one host of three is enough for a lease
  old: 'if len(taken) >= needed:'
  new: 'if taken:'
  test: tests/unit/jobs/test_lease.py::test_a_majority_of_the_hosts_gives_it_and_no_fewer
- file: bdops/jobs/lease.py
  function: Lease.check
  change: a lease that has expired counts as valid
  old: 'if self._lost is None and time.monotonic() >= self._good_until:'
  new: 'if False:'
  test: tests/unit/jobs/test_lease.py::test_a_suspended_job_renews_the_lease_before_its_next_action
- file: bdops/jobs/lease.py
  function: _SCRIPT
  change: a lease that another job holds is taken
  old: '[ "$end" -gt "$now" ]'
  new: '[ "$end" -lt "$now" ]'
  test: tests/unit/jobs/test_lease.py::test_one_job_at_a_time_has_a_cluster
- file: bdops/jobs/run.py
  function: Run.announce
  change: an action without the lease
  old: |2
            self.lease.check()
            self.control.check()
  new: |2
            self.control.check()
  test: tests/unit/jobs/test_engine.py::test_nothing_is_changed_without_the_lease
- file: bdops/jobs/run.py
  function: Context.record_override
  change: a setting is changed without the lease
  old: |2
            self.run.lease.check()
  new: ''
  test: tests/unit/jobs/test_engine.py::test_nothing_is_changed_without_the_lease

Snapshot retention:
- file: bdops/snapshots/retention.py
  function: _fates
  change: the newest good snapshot of an index is deleted
  old: for_deleted = _newest_of_each(ordered, gone, reasons)
  new: for_deleted = set()
  test: tests/unit/snapshots/test_retention.py::test_three_small_snapshots_do_not_replace_the_full_one
- file: bdops/snapshots/retention.py
  function: _newest_of_each
  change: a bad snapshot counts as the newest of an index
  old: '*(candidate for candidate in ordered if candidate.good),'
  new: '*ordered,'
  test: tests/unit/snapshots/test_retention.py::test_a_bad_snapshot_is_not_the_newest_of_its_index
- file: bdops/snapshots/retention.py
  function: _fates
  change: the newest snapshot that passed a restore test is deleted
  old: '*_newest_snapshots(good),'
  new: '*_newest_snapshots(good[:1]),'
  test: tests/unit/snapshots/test_retention.py::test_held_tested_and_needed_snapshots_stay
- file: bdops/snapshots/retention.py
  function: _protected_snapshots
  change: a held snapshot is deleted
  old: 'if snapshot.hold:'
  new: 'if False:'
  test: tests/unit/snapshots/test_retention.py::test_held_tested_and_needed_snapshots_stay
- file: bdops/snapshots/retention.py
  function: _protected_snapshots
  change: a snapshot that the next one needs is deleted
  old: 'if snapshot.needed:'
  new: 'if False:'
  test: tests/unit/snapshots/test_retention.py::test_held_tested_and_needed_snapshots_stay
- file: bdops/snapshots/retention.py
  function: _fates
  change: bad snapshots count for the days that are kept
  old: good = [candidate for candidate in ordered if candidate.good]
  new: good = ordered
  test: tests/unit/snapshots/test_retention.py::test_a_bad_snapshot_never_counts_and_is_deleted_once_a_good_one_is_newer

Plans of moves:
- file: bdops/placement/capacity.py
  function: room_under
  change: disks are filled to the brim
  old: total_bytes * watermark
  new: total_bytes * 1.0
  test: tests/unit/components/kafka/operations/planner/test_disks.py::test_a_directory_takes_no_more_than_the_watermark_allows
- file: bdops/placement/capacity.py
  function: disk_rooms
  change: brokers are filled over the watermark
  old: list(room_under(request.watermark, nodes
  new: list(room_under(1.0, nodes
  test: tests/unit/components/kafka/operations/planner/test_cases.py::test_plan[watermark-during-the-move]
- file: bdops/placement/domains.py
  function: domain_cap
  change: a rack gets more replicas of a partition than it must
  old: |2
            if int(np.minimum(sizes, cap).sum()) >= factor:
                return cap
  new: |2
            if int(np.minimum(sizes, cap).sum()) >= factor:
                return cap + 1
  test: tests/unit/placement/test_domains.py::test_the_cap_is_the_lowest_under_which_the_row_fits
- file: bdops/placement/domains.py
  function: domains
  change: dead brokers get replicas
  old: may_lead = nodes.live & ~leaving
  new: may_lead = ~leaving
  test: tests/unit/placement/test_domains.py::test_a_dead_node_takes_nothing
- file: bdops/placement/domains.py
  function: domains
  change: excluded brokers get replicas
  old: '& ~leaving & ~_flags(request.exclude, len(nodes))'
  new: '& ~leaving'
  test: tests/unit/components/kafka/operations/planner/test_cases.py::test_plan[excluded-broker-gets-nothing]
- file: bdops/placement/domains.py
  function: free_rows
  change: a partition that is being moved already is moved
  old: |2
            free &= ~layout.busy
  new: |2
            pass
  test: tests/unit/placement/test_approximate.py::test_a_busy_row_is_left_alone_and_its_load_counts
